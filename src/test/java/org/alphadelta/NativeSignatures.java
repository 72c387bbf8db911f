package org.alphadelta;

import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.storage.leveldb.NativeLibrary;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Lets all tests sign and verify as a node does: natively, where the platform allows it. {@code
 * NativeEd25519Test} compares the native code with BouncyCastle.
 */
public final class NativeSignatures implements TestExecutionListener {
  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    NativeLibrary.unpack(Ed25519::loadNative);
  }
}
