import java.io.*;
import java.net.*;

/** A ticket server that reads and writes its counter in separate critical sections, unless FIXED is set. */
public class Tickets {
  private static final boolean FIXED = System.getenv("FIXED") != null;
  private long last;

  synchronized long load() { return last; }

  synchronized void store(long value) { last = value; }

  long next() {
    long ticket = load() + 1;
    store(ticket);
    return ticket;
  }

  synchronized long nextAtomically() { return next(); }

  void serve(Socket peer) {
    try (peer) {
      var requests = new BufferedReader(new InputStreamReader(peer.getInputStream()));
      while (requests.readLine() != null) {
        peer.getOutputStream().write(("ok " + (FIXED ? nextAtomically() : next()) + "\n").getBytes());
      }
    } catch (IOException closed) {
      // The client has gone.
    }
  }

  public static void main(String[] arguments) throws IOException {
    var tickets = new Tickets();
    var listener = new ServerSocket(7000);
    while (true) {
      Socket peer = listener.accept();
      new Thread(() -> tickets.serve(peer)).start();
    }
  }
}
