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
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.guard.ChainGuard;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.store.ChainFiles;

/**
 * A validator's signer: the real {@link ChainGuard} of each chain. It runs in the node's process
 * and on its disk, or on a machine of its own.
 */
final class SimSigner {
  private final World world;
  private final SimNode node;
  private final boolean isRemote;
  private final SimulatedHome home;
  private final Map<ChainName, ChainGuard> guards = new EnumMap<>(ChainName.class);
  private final List<Connection> connections = new ArrayList<>();

  SimSigner(World world, SimNode node) {
    this.world = world;
    this.node = node;
    this.isRemote = world.scenario.network().hasSigner(node.name());
    this.home =
        isRemote ? new SimulatedHome(world.draws.of(node.name()).of("signer")) : node.home();
  }

  SimulatedHome home() {
    return home;
  }

  /** Returns a link for one chain of one process. A remote signer outlives that process. */
  SignerChannels createChannels(ChainName chain) {
    MonotonicClock clock = () -> TimeUnit.MILLISECONDS.toNanos(world.time.now());
    if (isRemote) {
      return new SignerChannels(new Link(chain)::tryConnect, clock);
    }
    guards.remove(chain);
    SignerChannels.Session own =
        request -> CompletableFuture.completedFuture(answer(chain, request));
    return new SignerChannels(() -> Optional.of(own), clock);
  }

  /** Ends the signer's process. It starts again as soon as no fault holds its machine down. */
  void crash(Event.StopCause cause) {
    guards.clear();
    home.crash(cause == Event.StopCause.POWER_LOSS);
    connections.forEach(Connection::close);
    connections.clear();
  }

  private ChainGuard openGuard(ChainName name) {
    ChainId chain = world.genesis.origin(name).chain();
    ValidatorId validator = new ValidatorId(node.key());
    ChainFiles files = new ChainFiles(home.disk(), SimulatedHome.LAYOUT, chain, validator);
    if (files.read().isEmpty()) {
      files.write(new GuardState(SignRecord.initial(chain, validator), Optional.empty()));
    }
    GuardState state = files.read().orElseThrow();
    var keys = new ChainGuard.Keys(node::hasKey, key -> false, new HashMap<>());
    state.record().last().ifPresent(last -> recordIfRemote(name, last));
    return isRemote
        ? new ChainGuard(state, files::write, keys, world.cache, this::failIfHonest)
        : ChainGuard.forOwnNode(state, files::write, keys, node::suspendSigning);
  }

  private void recordIfRemote(ChainName chain, OwnMessage signed) {
    if (isRemote) {
      world.record(new Event.SignerSigned(node.name(), chain, signed));
    }
  }

  /** No fault rolls a remote signer back, and a local refusal would hide a bug of the engine. */
  private void failIfHonest(Rejection refusal) {
    if (!node.isByzantine()) {
      throw new IllegalStateException(refusal.message());
    }
  }

  private SignerMessage answer(ChainName chain, SignerMessage request) {
    ChainGuard guard = guards.computeIfAbsent(chain, this::openGuard);
    if (!(request instanceof SignerMessage.SignConsensus asked)) {
      return guard.syncCommitteeAndReturnState((SignerMessage.Recall) request);
    }
    SignerMessage answer = guard.sign(asked, node.signer());
    if (answer instanceof SignerMessage.Signed signed) {
      recordIfRemote(chain, asked.request().toSignedMessage(signed.signature()));
    } else if (!isRemote) {
      failIfHonest(((SignerMessage.Refused) answer).rejection());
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
