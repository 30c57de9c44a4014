/* power-cut FOLDER: stops the ext4 file system at FOLDER at once. It writes neither its journal nor any file again. */
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/ioctl.h>

#define SHUT_DOWN _IOR('X', 125, uint32_t)
#define WITHOUT_FLUSH 2

int main(int count, char **words) {
    uint32_t how = WITHOUT_FLUSH;
    int folder = count == 2 ? open(words[1], O_RDONLY) : -1;
    if (folder < 0 || ioctl(folder, SHUT_DOWN, &how)) {
        perror("cannot stop the file system");
        return 1;
    }
    return 0;
}
