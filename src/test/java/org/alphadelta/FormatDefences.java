package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences against reading or repairing the files of another version. */
final class FormatDefences {
  private static final String HOME = "app.OtherFormatTest#aHomeIsNeitherReadNorRepaired";

  static final List<RemovedDefence> ROWS =
      List.of(
          row("FORMAT_ABSENT", HOME, edit("store.disk.FormatFile", "&& holdsData()", "&& false")),
          row("FORMAT_NUMBER", HOME, edit("store.disk.FormatFile", "format != CURRENT", "false")),
          row(
              "FORMAT_OF_SIGNER",
              "app.OtherFormatTest#aSignerNeitherSignsNorRecovers",
              edit("signer.serve.SignerHome", "new FormatFile(layout()).requireCurrent();", "")),
          row(
              "FORMAT_OF_BACKUP",
              "app.BackupTest#aBackupOfAnotherVersionIsNotCalledDamaged",
              edit("backup.StoredBackup", "format > 0", "false")));

  private FormatDefences() {}
}
