/*
 * Counts and delays the disk syncs of a process, including those of native LevelDB, which Java cannot see.
 * SyncMeter compiles this file, and preloads it into the nodes of a benchmark.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

/* The contents of the file that the variable SYNC_METER names. The benchmark maps it too. */
static volatile struct { int64_t syncs, delay_millis; } *shared;

static int (*real_fsync)(int), (*real_fdatasync)(int), (*real_msync)(void *, size_t, int);

__attribute__((constructor)) static void attach(void) {
  int file = open(getenv("SYNC_METER"), O_RDWR);
  shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (shared == MAP_FAILED) abort();
  close(file);
  real_fsync = dlsym(RTLD_NEXT, "fsync");
  real_fdatasync = dlsym(RTLD_NEXT, "fdatasync");
  real_msync = dlsym(RTLD_NEXT, "msync");
}

static void meter(void) {
  int64_t millis = shared->delay_millis;
  struct timespec left = {millis / 1000, millis % 1000 * 1000000};
  __atomic_add_fetch(&shared->syncs, 1, __ATOMIC_RELAXED);
  while (millis > 0 && nanosleep(&left, &left) != 0 && errno == EINTR) {}
}

int fsync(int file) {
  meter();
  return real_fsync(file);
}

int fdatasync(int file) {
  meter();
  return real_fdatasync(file);
}

int msync(void *start, size_t length, int flags) {
  if (flags & MS_SYNC) meter();
  return real_msync(start, length, flags);
}
