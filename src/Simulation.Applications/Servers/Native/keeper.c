/*
 * Owns a folder or a server on behalf of simlab, and removes it when standard input ends. The operating system
 * closes that pipe however simlab ends, even on SIGKILL.
 *
 *   keeper USER PARENT                             creates a private folder in PARENT, and prints its path
 *   keeper USER FOLDER LIBRARY PROGRAM ARGUMENT... runs a program in FOLDER, with its output in FOLDER/log
 *
 * USER is the id of the user and group to switch to if the keeper starts as root.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <glob.h>
#include <grp.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define CANNOT_RUN 126
#define TOOL_TIMEOUT_MS 120000

static void require(int condition, const char *subject) {
    if (condition) return;
    perror(subject);
    exit(CANNOT_RUN);
}

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *position) {
    (void)status, (void)type, (void)position;
    remove(path);
    return 0;
}

/* Removes a folder without following links. It tries again, because a dying server may still create files. */
static void remove_folder(const char *folder) {
    for (int attempt = 0; attempt < 100 && access(folder, F_OK) == 0; attempt++) {
        usleep(attempt * 1000);
        nftw(folder, remove_entry, 16, FTW_DEPTH | FTW_PHYS | FTW_MOUNT);
    }
}

/* Removes the folders of keepers that were killed. A living keeper locks its folder just after creating it. */
static void remove_stale_folders(void) {
    glob_t found;
    if (glob("simlab-servers-??????", 0, NULL, &found) != 0) return;
    for (size_t i = 0; i < found.gl_pathc; i++) {
        struct stat status;
        int folder = open(found.gl_pathv[i], O_RDONLY | O_DIRECTORY | O_NOFOLLOW);
        if (folder < 0) continue;
        if (fstat(folder, &status) == 0 && status.st_uid == getuid() && status.st_mtime < time(NULL) - 60
            && flock(folder, LOCK_EX | LOCK_NB) == 0)
            remove_folder(found.gl_pathv[i]);
        close(folder);
    }
    globfree(&found);
}

static int keep_folder(void) {
    char name[] = "simlab-servers-XXXXXX", ignored;
    remove_stale_folders();
    require(mkdtemp(name) != NULL, "mkdtemp");
    flock(open(name, O_RDONLY | O_DIRECTORY), LOCK_EX);
    dprintf(STDOUT_FILENO, "%s\n", name);
    close(STDOUT_FILENO);
    close(STDERR_FILENO);
    while (read(STDIN_FILENO, &ignored, 1) > 0) continue;
    remove_folder(name);
    return 0;
}

static void run_program(pid_t keeper, int library, char **command) {
    char preload[32];
    sigset_t none;
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    require(getppid() == keeper, "keeper");

    /* The descriptor reaches the library in a cache folder that this user cannot enter. */
    snprintf(preload, sizeof preload, "/proc/self/fd/%d", library);
    setenv("LD_PRELOAD", preload, 1);
    require(dup2(open("input", O_RDONLY | O_CREAT | O_CLOEXEC, 0600), STDIN_FILENO) >= 0, "input");
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);

    /* A Lua script can see addresses. Some containers refuse this call, and the server then runs without it. */
    personality(ADDR_NO_RANDOMIZE);
    execv(command[0], command);
    require(0, command[0]);
}

static int keep_program(int library, char **command) {
    int log = open("log", O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600), status = 0;
    require(dup2(log, STDOUT_FILENO) >= 0 && dup2(log, STDERR_FILENO) >= 0, "log");
    sigset_t exits;
    sigemptyset(&exits);
    sigaddset(&exits, SIGCHLD);
    sigprocmask(SIG_BLOCK, &exits, NULL);
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    pid_t keeper = getpid(), child = fork();
    require(child >= 0, "fork");
    if (child == 0) run_program(keeper, library, command);

    struct pollfd ends[] = {{STDIN_FILENO, POLLIN, 0}, {signalfd(-1, &exits, 0), POLLIN, 0}};
    int timeout_ms = getenv("SIMLAB_SERVER") ? -1 : TOOL_TIMEOUT_MS;
    while (poll(ends, 2, timeout_ms) < 0 && errno == EINTR) continue;

    /* The child has not been waited for, so no other process can have its id. */
    kill(child, SIGKILL);
    waitpid(child, &status, 0);
    while (wait(NULL) > 0) continue;
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

int main(int count, char **arguments) {
    if (count != 3 && count < 5) return CANNOT_RUN;

    /* Ctrl+C and signals for simlab's process group must not end the keeper before it has cleaned up. */
    setsid();
    signal(SIGPIPE, SIG_IGN);
    signal(SIGCHLD, SIG_DFL);
    umask(077);
    int library = count == 3 ? -1 : open(arguments[3], O_RDONLY), user = atoi(arguments[1]);
    if (geteuid() == 0) require(user != 0 && !setgroups(0, NULL) && !setgid(user) && !setuid(user), "setuid");
    require(chdir(arguments[2]) == 0, arguments[2]);
    return count == 3 ? keep_folder() : keep_program(library, arguments + 4);
}
