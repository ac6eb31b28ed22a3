# Lists the verbs and stages of the catalog. Sourced by ../jbang, whose variables it uses.
#
# Every verb has a "group" in the catalog, and the verbs of one group are adjacent. A stage has no group.

# Prints the help that command line $1 asks for.
help_for() {
  case $1 in
    'catalog list') list_aliases ;; # JBang's own `catalog list` names other catalogs only
    --all)
      list_groups all
      echo './jbang run FILE starts a Java file, and ./jbang build FILE only builds it.'
      [ -n "$is_archive" ] || echo 'Any other command line goes to JBang: ./jbang run --help' ;;
    *)
      list_groups learner
      echo "./jbang --all also lists the maintainers' verbs." ;;
  esac
}

# Reads the catalog on stdin up to its next alias, and sets $name, $group and $description. Fails at the end.
read_alias() {
  while read -r line; do
    case $line in
      *'"group": "'*) group=${line#*'"group": "'} group=${group%%'"'*} ;;
      *'"script-ref": "'*) group='' ;;
      *) continue ;;
    esac
    name=${line#'"'} name=${name%%'"'*}
    description=${line#*'"description": "'} description=${description%%'"'*}
    return 0
  done
  return 1
}

list_aliases() {
  while read_alias; do
    printf '%-12s %s\n' "$name" "$description"
  done <"$catalog"
}

# Prints the verbs under their headings, and then the stages. $1 is "learner" or "all".
list_groups() {
  heading='' stages=''
  echo 'Usage: ./jbang VERB [OPTION...]'
  while read_alias; do
    case $1:$group in
      *:) stages="$stages $name" ;;
      learner:Measure | learner:Maintain) ;;
      *)
        [ "$group" = "$heading" ] || printf '\n%s\n' "$group"
        heading=$group
        printf '  %-12s %s\n' "$name" "$description" ;;
    esac
  done <"$catalog"
  printf "\nRun a stage's solution\n %s\n\n" "$stages"
  echo './jbang check --help explains a verb.'
}
