package org.alphadelta.node.bootstrap;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import org.alphadelta.protocol.genesis.GenesisState;

/** A journal in memory, on which {@link GenesisFetcher}'s logic runs without an actor system. */
public final class FetcherJournal {
  private GenesisState state = GenesisState.EMPTY;

  public GenesisState state() {
    return state;
  }

  /** Returns a fetcher that continues from the events of all earlier ones. */
  public Behavior<GenesisFetcher.Command> fetcher(
      GenesisFetcher.Joiner joiner, GenesisFetcher.Links links) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  GenesisBootstrap bootstrap = new GenesisBootstrap(context, timers, joiner, links);
                  persist(bootstrap.handle(state, new GenesisFetcher.Begin()));
                  return Behaviors.receiveMessage(
                      command -> {
                        persist(bootstrap.handle(state, command));
                        return Behaviors.same();
                      });
                }));
  }

  private void persist(GenesisBootstrap.Step step) {
    step.events().forEach(event -> state = state.withEvent(event));
    step.then().accept(state);
  }
}
