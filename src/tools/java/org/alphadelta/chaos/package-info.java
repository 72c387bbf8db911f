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
 *   <li>{@code chaos/scenario/file/ScenarioReader} turns a file into a {@code Scenario}, which is
 *       plain data. The generators in {@code chaos/search} create the same records.
 *   <li>{@code chaos/supervisor/NetworkRun} runs it with node processes behind relays that end TLS.
 *       These are real processes, or those of the simulator. {@code chaos/engine/Simulator} runs
 *       only consensus engines, for Twins and the consensus search. Both ask {@code
 *       chaos/fault/FaultPlan} what happens to each message and machine.
 *   <li>A Byzantine node is an honest node with a {@code chaos/behavior/Adversary} between itself
 *       and its peers. That node starts from the tools jar, so the node's own jar has no attack
 *       code.
 *   <li>A runner only records what it did and saw, in a {@code chaos/history/RunHistory}.
 *   <li>{@code chaos/check/verdict/Checker} judges that history with its own arithmetic, and never
 *       sees a node's memory. So {@code adn chaos replay --check-only} can repeat every verdict.
 *   <li>{@code chaos/check/FindingEvidence} adds to each violation what a person needs to begin,
 *       and {@code chaos/report/Report} draws the run.
 * </ol>
 *
 * <h2>What is judged, and when</h2>
 *
 * <p>Each {@code chaos/check/Property} has a kind. <em>Safety</em> is judged always, up to an
 * interruption. A <em>liveness</em> property lists what nodes still owe, and {@code
 * chaos/check/Liveness} calls that overdue a minute after the faults have ended. What a node must
 * say about one fault is an <em>expectation</em>, which a scripted scenario states. A check that
 * needs an excuse for other faults is an expectation too, and does not belong in drawn scenarios
 * (docs/design.md#one-judge).
 *
 * <p>{@code chaos/check/Custody} says whether a node must still have what it has accepted. Such a
 * transfer also has deadlines that count beside faults ({@code
 * chaos/check/payments/TransfersFinal}).
 *
 * <h2>Operations</h2>
 *
 * <p>A scenario may have <em>operations</em>, such as a rotation, a restore or an upgrade, which
 * {@code chaos/operations/OperationRunner} carries out in order. Each operation is one class that
 * implements {@code chaos/operations/Operation} and types the commands of a runbook. It may check
 * its own work through {@code Operator.check}, and nothing else in a runner gives a verdict. {@code
 * adn testnet run} narrates such a scenario. A built-in operation also answers the reader and the
 * checker, as a {@code chaos/scenario/OperationType}, and most answer the explorer, as a {@code
 * chaos/scenario/Drawable}.
 *
 * <p>{@code chaos/scenario/Stage} is the one model of the network. {@code
 * chaos/history/ObservedStage} advances it by the blocks, and the explorer by what operations
 * expect. The checker trusts no such prediction: it reads only an operation's {@code
 * chaos/scenario/Request}, and {@code chaos/check/governance/RefusalGrounds} decides whether a
 * refusal was right.
 *
 * <p>{@code chaos/fault/HostFault} defines the faults of machines, and {@code chaos/nodes/Nodes}
 * carries out their effects. {@code chaos/clients/Clients} sends the transfers of a {@code
 * chaos/workload/Workload}, and {@code chaos/check/Books} repeats their arithmetic without the
 * node's rules. A scenario may also have payers and an exchange ({@code chaos/clients/Trading}).
 *
 * <h2>Many runs</h2>
 *
 * <p>{@code chaos/run/Batch} runs several scenarios in warm JVMs, and {@code adn chaos check} gives
 * it the scenarios of {@code chaos/run/CheckSet}.
 *
 * <p>Every random draw is a hash of the seed, the rule and the message ({@code
 * chaos/scenario/Draws}). Removing one rule therefore leaves the draws of the others as they were,
 * which lets {@code chaos/search/Shrinker} make a failure small.
 */
@NullMarked
package org.alphadelta.chaos;

import org.jspecify.annotations.NullMarked;
