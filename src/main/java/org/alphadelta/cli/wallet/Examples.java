package org.alphadelta.cli.wallet;

/** The parts that the examples in {@code --help} share. */
final class Examples {
  static final String ADDRESS = "axtest1gs5expjsqj4punzg7nwszkqefsprfx7vvexdjmjqp63xnyv234gsrcaaje";
  static final String NODE = " --node http://127.0.0.1:4180";
  static final String KEY = " --key my.key --passphrase-file passphrase";
  static final String TRANSFER = " --chain alpha --to " + ADDRESS + " --amount 5";

  private Examples() {}
}
