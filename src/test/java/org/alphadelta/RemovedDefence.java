package org.alphadelta;

import java.util.List;
import org.alphadelta.consensus.SourceEdit;

/**
 * The defences of {@code docs/security-model.md}, each with a source edit that removes it and a
 * test that must then fail. {@link RemovedDefenceTest} tries them.
 *
 * <p>Class names are relative to {@code org.alphadelta}. The test must run in {@code .ci/run} and
 * inside the test JVM, because node processes do not see the edit.
 */
enum RemovedDefence {
  // Genesis downloads

  GENESIS_CHUNK_HASH(
      "genesis.DownloadTest",
      edit("genesis.Download", "if (!found.equals(attested))", "if (false)")),

  // State chunks

  CHUNK_HASH(
      "ledger.tree.StatePartitionerTest",
      edit("ledger.tree.StatePart", "return node.hash().equals(hash)", "return true")),

// Snapshots

// Proofs and certificates

// Proposals

;

  private final String test;
  private final List<SourceEdit> edits;

  /** Adds a row. {@code test} is {@code Class} or {@code Class#method}, without parameter types. */
  RemovedDefence(String test, SourceEdit... edits) {
    this.test = test;
    this.edits = List.of(edits);
  }

  String test() {
    return test;
  }

  List<SourceEdit> edits() {
    return edits;
  }

  private static SourceEdit edit(String in, String found, String instead) {
    try {
      ClassLoader loader = RemovedDefence.class.getClassLoader();
      return new SourceEdit(Class.forName("org.alphadelta." + in, false, loader), found, instead);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("the class " + in + " has moved; update its rows", e);
    }
  }
}
