package org.alphadelta.console;

/**
 * The assertions about one page of the console. {@link ConsoleIT} lists the implementations, and
 * calls these methods in the order in which they are declared. Override those that the page needs.
 *
 * <p>The chains make a block only when a transaction is waiting, so they make none during a call.
 * Their block interval is a day: do not assert a pace or a duration. The {@link ConsoleScene} has
 * the nodes, identifiers and pin file, and {@link ConsoleScene#open} returns a {@link Tab}:
 *
 * <pre>{@code
 * Tab tab = scene.open(scene.node(), "#/proposals/" + scene.proposal().id());
 * assertThat(tab.main()).containsText("Voting"); // Playwright's assertThat, which waits
 * tab.inspect("proposal");
 * }</pre>
 *
 * <p>After each call the test fails if the browser has logged an error or asked another origin.
 */
interface PageChecks {
  /**
   * Generation 0 runs both chains. {@link ConsoleScene#transfer} is in a block. No proposal exists.
   */
  default void beforeProposal(ConsoleScene scene) throws Exception {}

  /**
   * The first two {@link ConsoleScene#movers} have voted Yes and are ready. The {@link
   * ConsoleScene#remaining} has voted No. The last mover has not voted.
   */
  default void duringVoting(ConsoleScene scene) throws Exception {}

  /**
   * All three movers have voted Yes and are ready, voting has ended, and Alpha is three blocks
   * before the activation height. To watch the swap, keep a tab from {@link ConsoleScene#watch}.
   */
  default void beforeActivation(ConsoleScene scene) throws Exception {}

  /**
   * The movers have completed the upgrade. Both chains of generation 1 have blocks and the
   * inherited accounts. The remaining validator is alone on generation 0.
   */
  default void afterUpgrade(ConsoleScene scene) throws Exception {}

  /**
   * {@link ConsoleScene#node} is stopped, and {@code adn journal serve} shows its home in this tab.
   */
  default void withoutNode(ConsoleScene scene, Tab tab) throws Exception {}
}
