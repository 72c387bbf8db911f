package org.alphadelta.testnet;

/** The result of one check: its stable name, whether it passed, and the values behind it. */
public record Check(String name, boolean ok, String detail) {}
