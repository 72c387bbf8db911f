package org.alphadelta.chaos.search;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.engine.Engines;
import org.alphadelta.chaos.engine.Simulator;
import org.alphadelta.chaos.engine.VerificationCache;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.OperationList;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.core.OperatorError;

/**
 * Runs scenarios in the simulator and checks them, without writing any file.
 *
 * @param properties creates the users' own properties for one run
 * @param caching whether to cache signature checks. That must not change any history.
 */
public record EngineRunner(
    Behaviors behaviors, Supplier<List<Property>> properties, Engines engines, boolean caching)
    implements Runner {
  /** Returns a runner for the unchanged node. */
  public static EngineRunner of(Behaviors behaviors, Supplier<List<Property>> properties) {
    return new EngineRunner(behaviors, properties, Engines.REAL, true);
  }

  @Override
  public Result run(Scenario scenario, Consumer<Entry> reader, BooleanSupplier cancelled) {
    VerificationCache cache = new VerificationCache(caching);
    Checker checker = new Checker(scenario, cache, properties.get());
    RunHistory history = new RunHistory();
    history.subscribe(checker);
    history.subscribe(reader);
    BooleanSupplier stop = () -> checker.isViolated() || cancelled.getAsBoolean();
    Simulator.run(scenario, behaviors, history, new Simulator.Options(cache, engines, stop));
    return checker.result();
  }

  @Override
  public boolean accepts(Scenario scenario) {
    try {
      ScenarioReader.read(scenario.name(), ScenarioWriter.write(scenario), catalog());
    } catch (OperatorError refused) {
      return false;
    }
    return Simulator.listUnsupportedFeatures(scenario).isEmpty();
  }

  /** Returns everything that a scenario can name. */
  public Catalog catalog() {
    List<CatalogEntry> entries = new ArrayList<>(behaviors.entries());
    Stream.of(NetworkFault.values()).map(NetworkFault::entry).forEach(entries::add);
    Stream.of(HostFault.values()).map(HostFault::entry).forEach(entries::add);
    OperationList.builtIn().forEach(one -> entries.add(one.type().entry()));
    entries.addAll(Checker.catalog());
    properties
        .get()
        .forEach(one -> entries.add(Checker.toCatalogEntry(one, CatalogEntry.Category.ALWAYS)));
    return new Catalog(entries);
  }

  @Override
  public int atOnce() {
    return Runtime.getRuntime().availableProcessors();
  }
}
