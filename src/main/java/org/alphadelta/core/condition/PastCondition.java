package org.alphadelta.core.condition;

/**
 * A condition that the node can report only once it is over, such as a pause of its process.
 *
 * @param lastedMillis the elapsed time, which does not depend on the wall clock
 * @param untilMillis the end, in milliseconds since 1970 on this machine's clock
 */
public record PastCondition(Condition condition, long lastedMillis, long untilMillis) {}
