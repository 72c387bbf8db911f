package org.alphadelta.cli.wallet;

/** The parts that the examples in {@code --help} share. */
final class Examples {
  static final String ADDRESS = "axtest1gs5expjsqj4punzg7nwszkqefsprfx7vvexdjmjqp63xnyv234gsrcaaje";
  static final String TRANSACTION =
      "32f32ddab1c4e6f08a7d5c39e2b04f61d8a97c53e0f2b6a41c8d7e95f3a0d157";
  static final String NODE = " --node http://127.0.0.1:4180";
  static final String KEY = " --key my.key --passphrase-file passphrase";
  static final String TRANSFER = " --chain alpha --to " + ADDRESS + " --amount 5";

  private Examples() {}
}
