/*
 * Preloaded into a server, it delays each fsync. The file $BENCH_DISKS/PID holds three numbers: the usual delay in
 * microseconds, a rare one, and of how many calls one is rare.
 */
#define _GNU_SOURCE
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/random.h>
#include <sys/syscall.h>
#include <unistd.h>

static void delay(void) {
    const char *directory = getenv("BENCH_DISKS");
    char path[PATH_MAX];
    if (directory == NULL || snprintf(path, sizeof path, "%s/%d", directory, getpid()) >= PATH_MAX) {
        return;
    }
    FILE *file = fopen(path, "re");
    if (file == NULL) {
        return;
    }
    unsigned usual, rare, calls, draw;
    int found = fscanf(file, "%u %u %u", &usual, &rare, &calls);
    fclose(file);
    if (found == 3 && calls > 0 && getrandom(&draw, sizeof draw, 0) > 0) {
        usleep(draw % calls == 0 ? rare : usual);
    }
}

int fsync(int descriptor) {
    delay();
    return (int) syscall(SYS_fsync, descriptor);
}

int fdatasync(int descriptor) {
    delay();
    return (int) syscall(SYS_fdatasync, descriptor);
}
