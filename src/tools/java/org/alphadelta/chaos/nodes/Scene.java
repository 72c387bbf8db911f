package org.alphadelta.chaos.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Terminal;

/** What a {@link Narrator} can see of a real run. No method is for the history's own thread. */
public final class Scene {
  private final RunContext run;
  private final OperatorDriver driver;

  public Scene(RunContext run, OperatorDriver driver) {
    this.run = run;
    this.driver = driver;
  }

  /** Returns the account that a transfer of this node creates, unless it names a receiver. */
  public static PublicKey payee(String node) {
    return Roster.deriveKeys("payee of " + node).publicKey();
  }

  public Stage stage() {
    return driver.stage();
  }

  public RunContext run() {
    return run;
  }

  public Terminal terminal() {
    return run.terminal();
  }

  /** Returns a node, or a machine of a cluster that responds. */
  public LiveMember node(String name) {
    return driver.respondingMachine(name).member();
  }

  public List<LiveMember> machines(String node) {
    return driver.machines(node).stream().map(NodeHome::member).toList();
  }

  /** Returns the running archives, by the name of their node. */
  public Map<String, LiveMember> archives() {
    return driver.services().archives();
  }

  public Optional<Long> pid(String machine) {
    return run.processes().pid(machine);
  }

  /** Returns the id of a pair whose genesis has been created. */
  public GenesisPairId pair(PairName pair) {
    return run.homes().pair(pair);
  }

  /** Returns the newest block that an honest node has reported. */
  public long height(ChainName chain) {
    return driver.chains().height(chain);
  }

  /** Answers a question on the history's thread, where the checker may be read. */
  public <T> T callOnHistoryThread(Supplier<T> question) {
    return run.loop().callAndWait(question);
  }

  /**
   * Waits for an answer. {@code what} completes "waiting for" if the operation fails for lack of
   * it.
   */
  public <T> T await(String what, Supplier<Optional<T>> question) {
    List<T> answers = new ArrayList<>();
    driver.await(what, () -> question.get().map(answers::add).isPresent());
    return answers.getFirst();
  }

  /** Hands an inspection of the whole network to the checker. */
  public void recordInspection(String check, boolean ok, String detail) {
    driver.record(new Event.Inspected("", check, ok, detail));
  }
}
