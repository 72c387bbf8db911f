package org.alphadelta.chaos.engine;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.serve.ChainFiles;
import org.alphadelta.signer.serve.ChainGuard;
import org.alphadelta.signer.serve.GuardState;

/**
 * A validator's remote signer: the real {@link ChainGuard} of each chain, on a machine of its own.
 * It lets the consensus search erase a node between a signature and its arrival.
 */
final class SimSigner {
  private final World world;
  private final SimNode node;
  private final SimulatedHome home;
  private final Map<ChainName, ChainGuard> guards = new EnumMap<>(ChainName.class);
  private final List<Connection> connections = new ArrayList<>();

  SimSigner(World world, SimNode node) {
    this.world = world;
    this.node = node;
    this.home = new SimulatedHome(world.draws.of(node.name()).of("signer"));
  }

  SimulatedHome home() {
    return home;
  }

  /**
   * Returns a link for one chain of one process. Its requests can arrive after that process has
   * ended.
   */
  SignerChannels createChannels(ChainName chain) {
    return new SignerChannels(
        new Link(chain)::tryConnect, () -> TimeUnit.MILLISECONDS.toNanos(world.time.now()));
  }

  /** Ends the signer's process. It starts again as soon as no fault holds its machine down. */
  void crash(Event.StopCause cause) {
    guards.clear();
    home.crash(cause == Event.StopCause.POWER_LOSS);
    connections.forEach(Connection::close);
    connections.clear();
  }

  private ChainGuard ensureGuard(ChainName name) {
    ChainGuard guard = guards.get(name);
    if (guard == null) {
      ChainId chain = world.genesis.origin(name).chain();
      ValidatorId validator = new ValidatorId(node.key());
      ChainFiles files = new ChainFiles(home.disk(), SimulatedHome.LAYOUT, chain, validator);
      if (files.read().isEmpty()) {
        files.write(new GuardState(SignRecord.initial(chain, validator), Optional.empty()));
      }
      guard =
          new ChainGuard(
              files.read().orElseThrow(),
              files::write,
              new ChainGuard.Keys(node::hasKey, key -> false, new HashMap<>()),
              world.cache,
              this::failIfHonest);
      guards.put(name, guard);
      guard
          .signingState()
          .last()
          .ifPresent(last -> world.record(new Event.SignerSigned(node.name(), name, last)));
    }
    return guard;
  }

  /**
   * No fault rolls this signer back, so only a Byzantine node's own behaviours can sign past it.
   */
  private void failIfHonest(Rejection proof) {
    if (!node.isByzantine()) {
      throw new IllegalStateException(proof.message());
    }
  }

  private SignerMessage answer(ChainName chain, SignerMessage request) {
    if (!(request instanceof SignerMessage.SignConsensus asked)) {
      return ensureGuard(chain).syncCommitteeAndReturnState((SignerMessage.Recall) request);
    }

    SignerMessage answer = ensureGuard(chain).sign(asked, node.signer());
    if (answer instanceof SignerMessage.Signed signed) {
      world.record(
          new Event.SignerSigned(
              node.name(), chain, asked.request().toSignedMessage(signed.signature())));
    }

    return answer;
  }

  private final class Link {
    private final ChainName chain;
    private Optional<Connection> current = Optional.empty();

    Link(ChainName chain) {
      this.chain = chain;
    }

    Optional<Connection> tryConnect() {
      current = current.filter(connection -> connection.open);
      if (current.isEmpty() && !home.isStartBlocked()) {
        current = Optional.of(new Connection(chain));
        connections.add(current.get());
      }
      return current;
    }
  }

  private final class Connection implements SignerChannels.Session {
    private final ChainName chain;
    private final Deque<CompletableFuture<SignerMessage>> awaited = new ArrayDeque<>();
    private boolean open = true;

    Connection(ChainName chain) {
      this.chain = chain;
    }

    @Override
    public CompletableFuture<SignerMessage> ask(SignerMessage request) {
      CompletableFuture<SignerMessage> answer = new CompletableFuture<>();
      awaited.add(answer);
      runAfterLinkDelay(() -> serve(request));
      return answer;
    }

    private void serve(SignerMessage request) {
      try {
        SignerMessage answer = answer(chain, request);
        runAfterLinkDelay(() -> awaited.remove().complete(answer));
      } catch (FaultyDisk.Crash crash) {
        crash(home.takeInjectedStopCause().orElseThrow());
      } catch (RuntimeException bug) {
        node.crashAndRestart(Event.StopCause.CRASHED, "its signer has stopped: " + bug);
        crash(Event.StopCause.CRASHED);
      }
    }

    private void runAfterLinkDelay(Runnable arrival) {
      world.time.schedule(
          world.scenario.network().signers().distance().toMillis(),
          () -> {
            if (open) {
              arrival.run();
            }
          });
    }

    void close() {
      open = false;
      awaited.forEach(
          answer -> answer.completeExceptionally(new IOException("the connection has closed")));
    }
  }
}
