/**
 * The one evaluation of a node's conditions.
 *
 * <p>{@link org.alphadelta.node.health.ConditionRules} is a pure function of {@link
 * org.alphadelta.node.health.HealthSnapshot}. {@link org.alphadelta.node.health.ConditionTracker}
 * decides from its results when a condition starts and ends.
 *
 * <h2>Conditions, log, metrics and events</h2>
 *
 * <p>A <em>condition</em> is a state that the operator should know about, such as a stalled chain.
 * Actors only report facts. Once a second, the pure function {@code node/health/ConditionRules}
 * turns those facts into conditions ({@code docs/reference/conditions.md}). The status, log,
 * metrics, event stream and journal all show that one result. {@code node/health/InhibitionRules}
 * folds effects into their cause, and {@code node/chain/monitor/LivenessTracker} finds the
 * validators that do not sign, from which a committee's margin follows.
 *
 * <p>Work whose failure must not stop the node reports it to {@code core/log/Upkeep}, which logs it
 * and keeps it as a fact. So do not only log a failure that may last: add a constant to {@code
 * core/log/UpkeepTask}. Credentials that expire are listed there too.
 *
 * <p>Each disk call, and each message of the chains' actors, is a {@code storage/disk/Underway}
 * while it lasts. {@code node/runtime/Watchdog} samples them on its own thread. One that does not
 * end raises a condition, and finally fails {@code /livez}. Wrap work that grows with the data in
 * {@code Underway.beginLongWork}.
 *
 * <p>None of these outputs can make consensus wait:
 *
 * <ul>
 *   <li><b>Log.</b> Every line has a constant in {@code core/log/LogCode}, which limits its rate.
 *       One thread writes the lines from a bounded queue.
 *   <li><b>Metrics.</b> Actors update the counters and histograms of {@code
 *       node/metrics/NodeMetrics}. Most gauges are computed from the status at each scrape.
 *   <li><b>Events.</b> {@code node/api/events/EventRoutes} reads the journal and the block store on
 *       the client's own thread. The node keeps no queue for a client.
 * </ul>
 *
 * <h2>Verdicts</h2>
 *
 * <p>{@code SigningRules} judges from the votes that were seen whether the validator signs. A
 * machine's state uses only its own view, so that siblings cannot confirm each other in a circle.
 * {@code Assessment} does not wait for a condition's delay.
 *
 * <h2>Missed heights</h2>
 *
 * <p>The owner of the signing state finds the heights without a vote ({@code
 * protocol/consensus/signing/VoteGaps}). {@code node/root/DutyWatch} passes them to {@code
 * DutyTracker}, which keeps those at which the validator was a member. In the journal's actor,
 * {@code DutyLog} limits the rate of their events. They have no cause. Instead, the journal also
 * gets the conditions that are over before the status could show them, such as a pause ({@code
 * node/runtime/PauseDetector}).
 */
@NullMarked
package org.alphadelta.node.health;

import org.jspecify.annotations.NullMarked;
