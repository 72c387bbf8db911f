package org.alphadelta.chaos.check.verdict;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;

/** Checks a property of one chain pair on all pairs of a run, with an instance for each. */
final class EachPair extends NamedProperty {
  private final List<Property> instances;

  EachPair(Function<PairName, Property> property) {
    this(Stream.of(PairName.values()).map(property).toList());
  }

  private EachPair(List<Property> instances) {
    super(instances.getFirst().name(), instances.getFirst().description());
    this.instances = instances;
  }

  private Property instanceFor(ChainName chain) {
    return instances.get(List.of(PairName.values()).indexOf(chain.pair()));
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    instances.forEach(one -> one.onEvent(event, run, findings));
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    instanceFor(sighting.chain()).onSignature(sighting, run, findings);
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    instanceFor(block.chain()).onBlock(block, run, findings);
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    instances.forEach(one -> one.atEnd(run, findings));
  }
}
