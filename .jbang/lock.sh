# Mutual exclusion between launchers. Sourced by ../jbang, whose functions and variables it uses.
#
# The lock is flock(2) on a folder. The kernel releases it when its holder exits, even on SIGKILL, and a waiting
# launcher uses no CPU. The lock only avoids duplicate work: results are published by an atomic rename, so a launcher
# that cannot get the lock goes ahead without it.

longest_wait=300 # seconds

# with_lock FOLDER ACTIVITY FUNCTION: calls FUNCTION while holding the lock on FOLDER. Calls may be nested.
with_lock() {
  if [ ! -r "$1" ]; then
    "$3"
    return
  fi
  {
    if lock_times_out 1; then
      say "waiting for another process that $2"
      if lock_times_out "$longest_wait"; then
        say "the other process has not finished after $longest_wait s; continuing without it"
      fi
    fi
    "$3"
  } 9<"$1"
}

# Tries for $1 seconds to lock file descriptor 9, and succeeds if that time ran out. Waits in the background, so that
# this script still handles signals.
lock_times_out() {
  become_locker "$1" >/dev/null 2>&1 </dev/null &
  child=$!
  wait "$child"
  code=$?
  child=''
  [ "$code" -eq 124 ] || [ "$code" -eq 143 ] # GNU's timeout and BusyBox's
}

# The lock belongs to the open file, which this script shares, so it outlasts the process that takes it.
become_locker() {
  if command -v flock && command -v timeout; then
    exec timeout "$1" flock 9
  fi
  # macOS has neither command.
  exec perl -MFcntl=:flock -e '
    $SIG{ALRM} = sub { exit 124 };
    alarm shift;
    open(my $folder, "<&=", 9) or exit 1;
    flock($folder, LOCK_EX) or exit 1;' "$1"
}
