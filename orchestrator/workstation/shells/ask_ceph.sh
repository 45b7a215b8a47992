# Prints what an audit needs, each answer after a line with its name. It only reads.
# The arguments are the command `ceph`, with its options.
ceph="$* --connect-timeout=10"
ask() {
  name=$1
  shift
  answer=$(timeout 60 $ceph "$@" < /dev/null) && printf '\n#ceph %s\n%s\n' "$name" "$answer"
}

ask report report || exit
exec 2> /dev/null
for name in 'config dump' 'mon metadata' 'mds metadata' 'mgr metadata' versions; do
  ask "$name" $name --format=json
done
# Without a mgr, each further question would wait for its whole time.
case $(timeout 60 $ceph mgr stat --format=json < /dev/null) in
  *'"available":true'*)
    ask 'pg ls' pg ls --format=plain
    ask 'osd df' osd df --format=json
    for name in 'orch ps' 'device ls' 'balancer status'; do
      ask "$name" $name --format=json
    done
    osd=$(timeout 60 $ceph osd dump < /dev/null | sed -n 's/^\(osd\.[0-9]*\) up .*/\1/p' | head -n 1)
    ask 'config show' config show "$osd" --format=json
    ;;
esac
exit 0
