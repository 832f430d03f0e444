#include "net.h"
static char value[64] = "nil";
static void handle(char* request, char* response) {
  sprintf(response, "VALUE %s\n", value);
  sscanf(request, "write %*s %63s", value);
}
int main(void) {
  serve(handle);
}
