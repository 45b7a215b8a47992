#!/usr/bin/env bash
# Stands in for ssh, and gives it the defaults that suit a login without a person.
#
# An option on the command line would overrule the user's ssh configuration, so `ssh -G` is asked
# first. A link to this file is first in PATH. So the ssh that goes to a jump host comes here too.

folder=${0%/*}
[[ $0 == *-to-known-hosts ]] && export CEPH_ORCHESTRATOR_KNOWN_HOSTS_ONLY=1

# For ProxyJump, ssh starts the program of its own name.
openssh() { exec -a ssh "$CEPH_ORCHESTRATOR_SSH" "$@"; }

# Most calls find their connection open, and must cost nothing.
for word; do
  [[ $word == ControlPath=\"*\" && -S ${word:13:-1} ]] && openssh "$@"
done

# Options may stand before and after the host. The next word begins the remote command.
with_value=BbcDEeFIiJLlmOoPpQRSWw
words=() operands=0 is_value= forwards=
for word; do
  if [[ $is_value ]] || ((operands > 1)); then
    is_value=
  elif [[ $word == -q ]]; then
    continue # it would hide why a login fails
  elif [[ $word == -* ]]; then
    [[ $word =~ ^-[^$with_value]*[$with_value]$ ]] && is_value=1
    [[ $word =~ ^-[^$with_value]*W ]] && forwards=1
  else
    ((operands++))
  fi
  words+=("$word")
done

settings=$(openssh -G "$@" 2> /dev/null < /dev/null) || openssh "$@"

# Sets `value` to what ssh would use for an option.
look_up() {
  value=
  [[ $settings$'\n' =~ $'\n'$1\ ([^$'\n']*) ]] && value=${BASH_REMATCH[1]}
}

# ssh would accept a key that it cannot store, and then any other key the next time.
can_remember_keys() {
  look_up userknownhostsfile
  local path=${value%% [/~]*}
  path=${path/#\~/$HOME}
  while [[ ! -e $path && $path == */* ]]; do path=${path%/*}; done
  [[ -w ${path:-/} || ! -e ${path:-/} ]]
}

options=(-o LogLevel=VERBOSE)
look_up stricthostkeychecking
if [[ $value == ask ]]; then
  if [[ -z $CEPH_ORCHESTRATOR_KNOWN_HOSTS_ONLY ]] && can_remember_keys; then
    options+=(-o StrictHostKeyChecking=accept-new)
  else
    options+=(-o StrictHostKeyChecking=yes)
  fi
fi

# ssh's own messages go to a log, apart from those of the remote command. The ssh for a jump host
# has no standard error, so it adds its messages to those of the login that it serves.
log=$folder/$$.log
served_log=$CEPH_ORCHESTRATOR_JUMP_LOG
export CEPH_ORCHESTRATOR_JUMP_LOG=$log.jump
exec 3<&0

# With its default MaxStartups, sshd drops logins once ten are unfinished. So all hosts behind a
# jump host share one login there. MaxSessions does not limit forwarded connections.
share_jump_host() {
  local name socket first
  name=$(sha256sum <<< "$settings")
  name=$folder/${name:0:12}
  look_up controlpath
  socket=$value
  if [[ -z $socket ]]; then
    ((${#name} < 88)) || return # the path of a socket is limited
    socket=$name
    options+=(-o ControlMaster=auto -o ControlPersist=5 -o "ControlPath=\"$socket\"")
    look_up serveraliveinterval
    [[ $value == 0 ]] && options+=(-o ServerAliveInterval=5 -o ServerAliveCountMax=4)
  else
    look_up controlmaster
    [[ $value == auto ]] || return
  fi
  first=$name.first
  if mkdir "$first" 2> /dev/null; then
    trap "rmdir ${first@Q} 2> /dev/null" EXIT
  else
    while [[ -d $first && ! -S $socket ]]; do sleep 0.1; done
  fi
}

# The server has closed the connection before its greeting. So nothing has run there, and ssh has
# read no input. If the ssh for a jump host has failed, that one knows the cause.
was_dropped() {
  [[ ! -e $log.jump ]] && grep -qsE '^kex_exchange_identification: .*Connection (closed|reset)' "$log" &&
    ! grep -qs '^Authenticated to ' "$log"
}

log_in() {
  [[ -e $log ]] && : > "$log"
  openssh -E "$log" "${options[@]}" "${words[@]}" <&3 3<&- &
  trap 'kill $! 2> /dev/null; exit 255' HUP INT TERM
  wait $!
}

# With a password, Ansible replaces all that ssh has said if it sees the words of the second line.
report() {
  sed -E -e '/^(Authenticated |Transferred: |Bytes per second: )/d' \
    -e '/^Host key verification failed/d' "$log.jump" "$log" 2> /dev/null
}

[[ $forwards ]] && share_jump_host
while log_in; code=$?; ((code == 255)) && was_dropped; do
  if ((SECONDS >= 7)); then # Ansible waits for ten
    look_up hostname
    echo "The SSH server $value drops logins before they begin." >> "$log"
    break
  fi
  sleep "0.$((RANDOM % 8 + 2))"
done

[[ $served_log ]] && ((code)) && : 2> /dev/null >> "$served_log"
if ((code == 255)); then
  if [[ $served_log ]]; then report 2> /dev/null >> "$served_log"; else report >&2; fi
fi
exit "$code"
