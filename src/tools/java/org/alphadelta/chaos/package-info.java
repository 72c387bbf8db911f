/**
 * The {@code adn chaos} command, which tests adn against Byzantine peers and faults.
 *
 * <p>{@code nodes} runs whole nodes, real or simulated, and {@code engine} only their consensus
 * engines. This code is not part of the node's jar. Read {@link org.alphadelta.chaos.ChaosMain}
 * first.
 *
 * <h2>A chaos scenario, from the file to the verdict</h2>
 *
 * <ol>
 *   <li>{@code chaos/scenario/ScenarioReader} turns a file into a {@code Scenario}, which is plain
 *       data. The generators in {@code chaos/search} create the same records.
 *   <li>{@code chaos/nodes/NetworkRun} runs it with node processes behind relays that end TLS.
 *       These are real processes, or those of the simulator. {@code chaos/engine/Simulator} runs
 *       only consensus engines, for Twins and the consensus search. Both ask {@code
 *       chaos/fault/FaultPlan} what happens to each message and machine.
 *   <li>A Byzantine node is an honest node with a {@code chaos/behavior/Adversary} between itself
 *       and its peers. That node starts from the tools jar, so the node's own jar has no attack
 *       code.
 *   <li>A runner only records events in a {@code chaos/history/RunHistory}. {@code
 *       chaos/check/Checker} judges them with its own quorum arithmetic, and {@code
 *       chaos/report/Report} draws them. Neither sees a node's memory. {@code chaos/nodes/Logbook}
 *       keeps commands and statuses outside the history, to explain a failure. {@code
 *       chaos/nodes/Breakpoint} stops a replay.
 * </ol>
 *
 * <p>A scenario may also have a <em>life</em>: operations such as a rotation, a restore or an
 * upgrade. {@code chaos/nodes/Life} carries them out with the commands of the runbooks. Nothing
 * predicts their outcomes: {@code chaos/history/ObservedLife} reads the committee and each node's
 * chains from the blocks, and {@code chaos/check/RefusalGrounds} decides whether a refusal was
 * right. {@code adn testnet run} narrates such a scenario, so real networks have one runner and one
 * judge. {@code chaos/nodes/StatusAudit}, {@code NodeAudit} and {@code LogAudit} compare what
 * simulated nodes report with the blocks. {@code WireAudit} judges their frames, and {@code
 * Outsider} their limits. {@code chaos/nodes/GovernanceAudit} does so during votes, and sends
 * {@code ForbiddenRequests}. {@code chaos/nodes/Clients} sends the transfers of a {@code
 * chaos/workload/Workload}. {@code chaos/check/Books} repeats their arithmetic without the node's
 * rules. A life may also have payers and an exchange ({@code chaos/nodes/Trading}), whose results
 * the checker compares with the blocks.
 *
 * <p>Every random draw is a hash of the seed, the rule and the message ({@code
 * chaos/scenario/Draws}). Removing one rule therefore leaves the draws of the others as they were,
 * which lets {@code chaos/search/Shrinker} make a failure small.
 */
@NullMarked
package org.alphadelta.chaos;

import org.jspecify.annotations.NullMarked;
