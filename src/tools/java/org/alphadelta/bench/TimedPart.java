package org.alphadelta.bench;

import java.util.function.Supplier;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * The JMH benchmark that runs a {@link MicroPart}. It is public and not final, because the
 * generated harness extends it.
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
