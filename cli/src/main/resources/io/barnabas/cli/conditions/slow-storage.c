/*
 * Preloaded into a node by SlowStorage, which defines FSYNC_MS and BUCKET_MS. Every call is still made, so what a node has
 * synced is as durable as without this library.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

/* A system call, because libfaketime may replace the functions of libc that sleep. */
static void pause_ms(long ms) {
  struct timespec left = {ms / 1000, ms % 1000 * 1000000};
  while (ms > 0 && syscall(SYS_nanosleep, &left, &left) < 0 && errno == EINTR) {}
}

/* The pause comes first, so a power cut during it loses the data, as on a slow disk. */
int fsync(int file) {
  pause_ms(FSYNC_MS);
  return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  pause_ms(FSYNC_MS);
  return syscall(SYS_fdatasync, file);
}

int msync(void *address, size_t length, int flags) {
  if (flags & MS_SYNC) pause_ms(FSYNC_MS);
  return syscall(SYS_msync, address, length, flags);
}

#if BUCKET_MS > 0
int open(const char *path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  int mode = va_arg(rest, int);
  va_end(rest);
  const char *bucket = getenv("SLOW_BUCKET");
  if (bucket && strncmp(path, bucket, strlen(bucket)) == 0) pause_ms(BUCKET_MS);
  return syscall(SYS_openat, AT_FDCWD, path, flags, mode);
}

int open64(const char *path, int flags, ...) __attribute__((alias("open")));
#endif
