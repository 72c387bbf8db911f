package org.alphadelta.bench;

import java.util.function.Supplier;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * A {@link MicroPart} as JMH runs it; public and open, because the generated harness extends it.
 */
@State(Scope.Thread)
public class TimedPart {
  @Param("SIGNATURE")
  public String part = "";

  private Supplier<?> call = () -> part;

  @Setup
  public void prepare() {
    call = MicroPart.valueOf(part).prepare().call();
  }

  @Benchmark
  public Object run() {
    return call.get();
  }
}
