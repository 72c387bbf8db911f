package org.alphadelta.harness.simulator;

import akka.actor.ActorCell;
import akka.dispatch.Envelope;
import akka.dispatch.ExecutorServiceFactory;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import org.alphadelta.core.log.CapturedOutput;
import org.alphadelta.core.log.LogAppender;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOP_FallbackServiceProvider;
import org.slf4j.spi.SLF4JServiceProvider;

/** What Akka and Logback need beyond the calls of the JDK. */
public final class LibraryCalls {

  /** Without a preemption, a thread would empty its mailboxes before any other thread runs. */
  private static final int PREEMPT_ONE_IN = 16;

  private LibraryCalls() {}

  @Replaces(ExecutorServiceFactory.class)
  public static ExecutorService createExecutorService(ExecutorServiceFactory self) {
    ExecutorService real = self.createExecutorService();
    return real instanceof ForkJoinPool pool
        ? ThreadCalls.newFixedThreadPool(pool.getParallelism())
        : real;
  }

  @Replaces(ActorCell.class)
  public static void invoke(ActorCell self, Envelope message) {
    SimulatedThread.current().yieldWithChance(PREEMPT_ONE_IN);
    self.invoke(message);
  }

  /** Gives the calling process a log of its own, as {@code conf/logback.xml} does. */
  static void startLog() {
    LoggerContext loggers = loggers();
    loggers.setMDCAdapter(new LogbackMDCAdapter());
    loggers.getLogger("akka").setLevel(Level.WARN);
    List.of("adn.node.listening", "adn.node.stopped")
        .forEach(name -> loggers.getLogger(name).setLevel(Level.INFO));
    LogAppender appender = new LogAppender();
    appender.setName("stderr");
    appender.setContext(loggers);
    appender.start();
    loggers
        .getLogger(Logger.ROOT_LOGGER_NAME)
        .setLevel(Level.toLevel(ProcessCalls.getenv("ADN_LOG"), Level.INFO));
    loggers.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
  }

  private static LoggerContext loggers() {
    return SimulatedProcess.current().processLocalValue(LoggerContext.class, LoggerContext::new);
  }

  @Replaces(LoggerFactory.class)
  public static ILoggerFactory getILoggerFactory() {
    return loggers();
  }

  /** The JDK's loggers belong to the whole JVM, whose real threads must not run simulated code. */
  @Replaces(CapturedOutput.class)
  public static void captureJdkLogging() {}

  /** Other parts of SLF4J would configure a log for the whole JVM. */
  @Replaces(LoggerFactory.class)
  public static SLF4JServiceProvider getProvider() {
    return new NOP_FallbackServiceProvider();
  }
}
