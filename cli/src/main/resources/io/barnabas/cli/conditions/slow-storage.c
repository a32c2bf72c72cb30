/*
 * Preloaded into a node by SlowStorage, which defines HAS_BUCKET. Every call is still made, so what a node has synced is as
 * durable as without this library.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

/* The file that SLOW_CONTROL names, which all processes and SlowStorage share. */
struct control {
  _Atomic int64_t fsync_ms, bucket_ms, fsyncs;
};

/* Another library's constructor can run before ours. */
static struct control unmapped, *control = &unmapped;

__attribute__((constructor)) static void map_control(void) {
  int file = syscall(SYS_openat, AT_FDCWD, getenv("SLOW_CONTROL"), O_RDWR | O_CLOEXEC);
  control = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (control == MAP_FAILED) {
    perror("cannot map SLOW_CONTROL");
    _exit(1);
  }
  close(file);
}

/* A system call, because libfaketime may replace the functions of libc that sleep. */
static void pause_ms(long ms) {
  struct timespec left = {ms / 1000, ms % 1000 * 1000000};
  while (ms > 0 && syscall(SYS_nanosleep, &left, &left) < 0 && errno == EINTR) {}
}

/* The pause comes first, so a power cut during it loses the data, as on a slow disk. */
static void before_sync(void) {
  control->fsyncs++;
  pause_ms(control->fsync_ms);
}

int fsync(int file) {
  before_sync();
  return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  before_sync();
  return syscall(SYS_fdatasync, file);
}

int msync(void *address, size_t length, int flags) {
  if (flags & MS_SYNC) before_sync();
  return syscall(SYS_msync, address, length, flags);
}

#if HAS_BUCKET
int open(const char *path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  int mode = va_arg(rest, int);
  va_end(rest);
  const char *bucket = getenv("SLOW_BUCKET");
  if (bucket && strncmp(path, bucket, strlen(bucket)) == 0) pause_ms(control->bucket_ms);
  return syscall(SYS_openat, AT_FDCWD, path, flags, mode);
}

int open64(const char *path, int flags, ...) __attribute__((alias("open")));
#endif
