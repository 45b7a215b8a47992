/* The first process of every pod: it holds the pod's namespaces open, and where a pod's containers
 * share their processes it takes away those that nobody waits for. */
#include <signal.h>
#include <unistd.h>

static void end(int number) { _exit(0); }

int main(void) {
  signal(SIGCHLD, SIG_IGN); /* then Linux reaps them itself */
  signal(SIGINT, end);
  signal(SIGTERM, end);
  for (;;) pause();
}
