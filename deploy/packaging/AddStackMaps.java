import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/**
 * Copies a jar, and turns its class files of Java 5 into those of Java 8 by adding stack maps.
 * picocli 4.7.7 has such files, and Java 25 would otherwise load and verify them at every start, in
 * spite of its class-data archive.
 *
 * <p>The arguments are the jar and its copy. The jar and ASM must be on the class path.
 */
final class AddStackMaps {
  private static final int MAJOR_VERSION_OFFSET = 6;

  public static void main(String[] args) throws IOException {
    ByteArrayOutputStream copy = new ByteArrayOutputStream();
    try (ZipFile source = new ZipFile(args[0]);
        ZipOutputStream target = new ZipOutputStream(copy)) {
      for (ZipEntry entry : Collections.list(source.entries())) {
        String name = entry.getName();
        byte[] content = source.getInputStream(entry).readAllBytes();
        storeEntry(target, name, name.endsWith(".class") ? upgradeClass(content) : content);
      }
    }
    Files.write(Path.of(args[1]), copy.toByteArray());
  }

  private static byte[] upgradeClass(byte[] content) {
    ClassReader reader = new ClassReader(content);
    if (reader.readUnsignedShort(MAJOR_VERSION_OFFSET) != Opcodes.V1_5) {
      return content;
    }
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public void visit(
              int old, int access, String name, String signature, String parent, String[] others) {
            super.visit(Opcodes.V1_8, access, name, signature, parent, others);
          }
        },
        0);
    return writer.toByteArray();
  }

  /** Without compression and with a fixed time, every machine writes the same bytes. */
  private static void storeEntry(ZipOutputStream target, String name, byte[] content)
      throws IOException {
    CRC32 checksum = new CRC32();
    checksum.update(content);
    ZipEntry entry = new ZipEntry(name);
    entry.setMethod(ZipEntry.STORED);
    entry.setSize(content.length);
    entry.setCrc(checksum.getValue());
    entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
    target.putNextEntry(entry);
    target.write(content);
  }
}
