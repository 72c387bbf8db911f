package org.alphadelta.node.bootstrap;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import java.util.Optional;
import org.alphadelta.node.runtime.ActorSystemRun;

/** Ends every poll for rival histories at once, for tests whose peers talk only to the fetcher. */
final class UnopposedPolls {
  private UnopposedPolls() {}

  /** Returns an actor that passes all other commands on to {@code store}. */
  static ActorRef<GenesisStore.Command> before(
      ActorSystemRun actors, ActorRef<GenesisStore.Command> store) {
    return actors.kit.spawn(
        Behaviors.receiveMessage(
            command -> {
              switch (command) {
                case GenesisStore.FetchState(StateFetcher.Search search) ->
                    search
                        .replyTo()
                        .tell(
                            new StateFetcher.Fetched(
                                search.poll().pair().id().alpha(), Optional.empty()));
                case GenesisStore.FetchState(StateFetcher.EndSearch end) -> {}
                default -> store.tell(command);
              }
              return Behaviors.same();
            }));
  }
}
