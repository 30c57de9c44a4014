/*
 * tenant HOSTS ROOT LOGIN: ZooKeeper's C client without a chroot. Both sessions begin on the first server: one owns an ephemeral
 * and watches, and its peer writes. ChildTenant describes the commands on the standard input.
 */
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>
#include <zookeeper.h>

#define TIMEOUT_SECONDS 40
#define PATH_BYTES 256
#define EXPECT(call, wanted) expect((call), (wanted), #call)
/* Waits for a claim that another thread makes true. */
#define UNTIL(claim) \
    for (time_t end = time(NULL) + TIMEOUT_SECONDS; !(claim); usleep(10000)) expect(time(NULL) < end, 1, #claim)

static const char *root;
static zhandle_t *owner, *peer;
static char watched[PATH_BYTES], awaited[PATH_BYTES], ephemeral[PATH_BYTES];
static atomic_int changed, listed, created, deleted;

static void expect(int result, int wanted, const char *call) {
    if (result != wanted) {
        printf("expected %d but got %d from %s <done>\n", wanted, result, call);
        exit(1);
    }
}

static void count(zhandle_t *zh, int type, int state, const char *path, void *context) {
    changed += type == ZOO_CHANGED_EVENT;
    listed += type == ZOO_CHILD_EVENT;
    created += type == ZOO_CREATED_EVENT;
    deleted += type == ZOO_DELETED_EVENT;
}

static zhandle_t *log_in(const char *hosts, const char *login) {
    zhandle_t *zh = zookeeper_init(hosts, count, TIMEOUT_SECONDS * 1000, NULL, NULL, 0);
    EXPECT(zh != NULL, 1);
    UNTIL(zoo_state(zh) == ZOO_CONNECTED_STATE);
    EXPECT(zoo_add_auth(zh, "digest", login, strlen(login), NULL, NULL), ZOK);
    return zh;
}

static int create(zhandle_t *zh, const char *path, int mode) {
    return zoo_create(zh, path, "", 0, &ZOO_OPEN_ACL_UNSAFE, mode, NULL, 0);
}

/* Returns whether a server has answered. Only a lost connection may prevent that. */
static int is_served(zhandle_t *zh) {
    struct Stat stat;
    int result = zoo_exists(zh, root, 0, &stat);
    if (result == ZCONNECTIONLOSS) {
        return 0;
    }
    EXPECT(result, ZOK);
    return 1;
}

/* These watches fire in the next round of work, so the library must restore them if it reconnects before that. */
static void watch(void) {
    char data[PATH_BYTES];
    int length = sizeof(data);
    struct Stat stat;
    struct String_vector children;
    changed = listed = created = deleted = 0;
    EXPECT(zoo_get(owner, watched, 1, data, &length, &stat), ZOK);
    EXPECT(zoo_get_children(owner, watched, 1, &children), ZOK);
    deallocate_String_vector(&children);
    EXPECT(zoo_exists(owner, awaited, 1, &stat), ZNONODE);
}

static void work(const char *name) {
    struct Stat stat;
    UNTIL(is_served(owner) && is_served(peer));
    EXPECT(zoo_set(peer, watched, name, strlen(name), -1), ZOK);
    EXPECT(create(peer, awaited, ZOO_PERSISTENT), ZOK);
    UNTIL(changed == 1 && listed == 1 && created == 1);
    EXPECT(zoo_exists(owner, awaited, 1, &stat), ZOK);
    EXPECT(zoo_delete(peer, awaited, -1), ZOK);
    UNTIL(deleted == 1);
    EXPECT(zoo_exists(owner, ephemeral, 0, &stat), ZOK);
    EXPECT(stat.ephemeralOwner == zoo_client_id(owner)->client_id, 1);
    watch();
}

static const char *name_of(int result) {
    if (result == ZNOAUTH) {
        return "NoAuth";
    }
    return result == ZOK ? "ok" : zerror(result);
}

static void read_znode(const char *path) {
    char data[PATH_BYTES];
    int length = sizeof(data);
    struct Stat stat;
    struct String_vector children = {0};
    int got = zoo_get(owner, path, 0, data, &length, &stat);
    int got_children = zoo_get_children(owner, path, 0, &children);
    int got_stat = zoo_exists(owner, path, 0, &stat);
    deallocate_String_vector(&children);
    printf("answer: %s %s %s <done>\n", name_of(got), name_of(got_children), name_of(got_stat));
}

static void release(void) {
    struct Stat stat;
    EXPECT(zoo_exists(peer, ephemeral, 1, &stat), ZOK);
    EXPECT(zookeeper_close(owner), ZOK);
    UNTIL(deleted == 1);
}

int main(int argument_count, char **arguments) {
    char line[PATH_BYTES], argument[PATH_BYTES];
    EXPECT(argument_count, 4);
    setvbuf(stdout, NULL, _IOLBF, 0);
    zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
    zoo_deterministic_conn_order(1);
    root = arguments[2];
    snprintf(watched, PATH_BYTES, "%s/watched", root);
    snprintf(awaited, PATH_BYTES, "%s/watched/awaited", root);
    snprintf(ephemeral, PATH_BYTES, "%s/ephemeral", root);
    owner = log_in(arguments[1], arguments[3]);
    peer = log_in(arguments[1], arguments[3]);
    EXPECT(create(owner, root, ZOO_PERSISTENT), ZOK);
    EXPECT(create(owner, watched, ZOO_PERSISTENT), ZOK);
    EXPECT(create(owner, ephemeral, ZOO_EPHEMERAL), ZOK);
    watch();
    puts("answer: ok <done>");

    while (fgets(line, sizeof(line), stdin) != NULL) {
        if (sscanf(line, "read %255s", argument) == 1) {
            read_znode(argument);
            continue;
        }
        if (sscanf(line, "work %255s", argument) == 1) {
            work(argument);
        } else {
            EXPECT(strcmp(line, "release\n"), 0);
            release();
        }
        puts("answer: ok <done>");
    }
    return 0;
}
