# Copes with the networks of offices and hotels. Sourced by ../jbang, whose functions and variables it uses.

# Prints https_proxy, http_proxy and no_proxy as Java's system properties, because Java ignores those variables.
proxy_options() {
  proxies=$(proxy_for https "${https_proxy:-${HTTPS_PROXY:-}}"; proxy_for http "${http_proxy:-}")
  [ -n "$proxies" ] || return 0
  # In no_proxy, a domain includes its subdomains.
  direct=$(printf '%s\n' "${no_proxy:-${NO_PROXY:-}}" | sed -E 's/[, ]*(\*?\.)?([^, ]+)[, ]*/|\2|*.\2/g')
  printf '%s' "$proxies -Dhttp.nonProxyHosts=localhost|127.*$direct -Daether.connector.http.useSystemProperties=true"
}

# Prints the properties for protocol $1 and the proxy at URL $2. One with a password belongs in Maven's settings.xml.
proxy_for() {
  address=${2#http://}
  address=${address%/}
  case $address in
    '') ;;
    *[!A-Za-z0-9.:_-]*) say "$1_proxy is not http://HOST:PORT, so only a proxy in Maven's settings.xml is used" ;;
    *:*) printf ' %s' "-D$1.proxyHost=${address%:*}" "-D$1.proxyPort=${address##*:}" ;;
    *) printf ' %s' "-D$1.proxyHost=$address" "-D$1.proxyPort=80" ;;
  esac
}

# A network's login page can arrive in place of a library, and Maven would keep it for ever. Removes such pages from
# the local repository, and succeeds if there were any.
remove_login_pages() {
  repository=$(sed -n 's|.*<localRepository>\(.*\)</localRepository>.*|\1|p' "$user/.m2/settings.xml" 2>/dev/null)
  [ -d "$repository" ] || repository=$user/.m2/repository
  removed=$(find_web_pages "$repository" | while IFS= read -r page; do rm -f "$page" && printf '%s\n' "$page"; done)
  [ -n "$removed" ] || return 1
  say "removed web pages that were stored in place of libraries, such as ${removed%%"$newline"*}"
}

# Prints the libraries, POMs and checksums in Maven repository $1 that begin like HTML.
find_web_pages() (
  export LC_ALL=C
  html="^($byte_order_mark)?[[:space:]]*<(!doctype html|html)"
  find "$1/" -type f -size -512k \( -name '*.pom' -o -name '*.jar' -o -name '*.sha1' \) \
    -exec grep -liE "$html" {} + |
    while IFS= read -r candidate; do
      if grep -avE '^[[:space:]]*(<\?xml[^>]*>|<!--.*-->)?[[:space:]]*$' "$candidate" | head -n 1 | grep -aqiE "$html"
      then
        printf '%s\n' "$candidate"
      fi
    done
) 2>/dev/null

# Ends this script if the latest download brought a login page.
refuse_login_pages() {
  if remove_login_pages; then
    fail "the network sent a web page in place of a library. Log in to the network in a browser, and try again."
  fi
}
