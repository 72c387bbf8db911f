package org.alphadelta.chaos.twins;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.chaos.sim.Engines;
import org.alphadelta.chaos.sim.Parallel;

/**
 * Runs the scenarios of the Twins test that are numbered from {@code first} to below {@code end},
 * in steps of {@code step}. The scenarios run in parallel on all cores.
 */
record TwinsCampaign(int first, int end, int step, Engines engines) {
  private static final int MAX_REPORTED = 20;

  record Bad(int schedule, List<String> violations) {}

  record Result(int schedules, int violations, int undecided, double seconds, List<Bad> bad) {}

  private record Part(int schedules, int violations, int undecided, List<Bad> bad) {}

  Result run() {
    long start = System.nanoTime();
    int threads = Runtime.getRuntime().availableProcessors();
    List<Part> done = Parallel.map(threads, i -> part(first + i * step, step * threads));
    return new Result(
        done.stream().mapToInt(Part::schedules).sum(),
        done.stream().mapToInt(Part::violations).sum(),
        done.stream().mapToInt(Part::undecided).sum(),
        (System.nanoTime() - start) / 1e9,
        done.stream().flatMap(p -> p.bad().stream()).limit(MAX_REPORTED).toList());
  }

  private Part part(int from, int stride) {
    Twins.World world = new Twins.World(engines);
    int schedules = 0;
    int violations = 0;
    int undecided = 0;
    List<Bad> bad = new ArrayList<>();
    for (int number = from; number < end; number += stride) {
      Twins.Outcome outcome = Twins.run(world, number);
      schedules++;
      violations += outcome.violations().size();
      undecided += outcome.decided() ? 0 : 1;
      if ((!outcome.violations().isEmpty() || !outcome.decided()) && bad.size() < MAX_REPORTED) {
        List<String> found = outcome.violations();
        bad.add(new Bad(number, outcome.decided() ? found : List.of("undecided " + found)));
      }
    }
    return new Part(schedules, violations, undecided, bad);
  }
}
