package org.alphadelta.chaos.real;

import java.net.URI;
import java.util.Optional;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.wire.ListenAddress;

/** One node of a real run: its part in the scenario, its home directory and its own ports. */
record NodeHome(Roster.Node node, LiveMember member, KeyPair nodeKey) {
  String name() {
    return node.name();
  }

  HomeLayout layout() {
    return new HomeLayout(member.home());
  }

  URI rest() {
    return URI.create(member.node().toString());
  }

  Relays.Backend backend() {
    return new Relays.Backend(name(), nodeKey, member.p2pPort());
  }

  ProcessHost.Contact contact() {
    return new ProcessHost.Contact(
        name(),
        nodeKey.publicKey(),
        ListenAddress.of(HomeSetup.loopback(member.p2pPort())),
        Optional.of(rest()));
  }
}
