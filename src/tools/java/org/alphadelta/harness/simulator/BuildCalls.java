package org.alphadelta.harness.simulator;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.app.InstalledJars;
import org.alphadelta.app.Upgrades;
import org.alphadelta.cli.VotePreflight;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.UpgradeProtocol;

/**
 * Lets each process be the build that its {@code ADN_BUILD} names. The builds differ only in their
 * kind and in {@link Upgrades}, so one copy of the other classes serves both.
 */
public final class BuildCalls {
  private BuildCalls() {}

  private static <T> T unlessMainnet(T usual, T ofMainnet) {
    return "mainnet".equals(ProcessCalls.getenv("ADN_BUILD")) ? ofMainnet : usual;
  }

  @Replaces(BuildInfo.class)
  public static BuildInfo ofJar(List<BuildInfo.Module> modules) {
    return new BuildInfo(
        present() ? BuildInfo.Kind.NETWORK_UPGRADES : BuildInfo.Kind.MAINNET,
        BuildInfo.ofJar(modules).version(),
        modules);
  }

  /** A simulated process has no jars of its own. */
  @Replaces(InstalledJars.class)
  public static void requireIntact() {}

  @Replaces(Upgrades.class)
  public static boolean present() {
    return unlessMainnet(Upgrades.present(), false);
  }

  @Replaces(Upgrades.class)
  public static List<?> journalChecks() {
    return unlessMainnet(Upgrades.journalChecks(), List.of());
  }

  @Replaces(Upgrades.class)
  public static List<?> initialActorStates() {
    return unlessMainnet(Upgrades.initialActorStates(), List.of());
  }

  @Replaces(Upgrades.class)
  public static VotePreflight votePreflight() {
    return unlessMainnet(Upgrades.votePreflight(), VotePreflight.NONE);
  }

  @Replaces(Upgrades.class)
  public static List<?> commands() {
    return present() ? Upgrades.commands() : List.of();
  }

  @Replaces(Upgrades.class)
  public static UpgradeProtocol.Upgrades upgradeActorFactory(
      Journaling journaling, Predicate<NetworkId> runs) {
    return unlessMainnet(
        Upgrades.upgradeActorFactory(journaling, runs), (node, environment) -> Optional.empty());
  }
}
