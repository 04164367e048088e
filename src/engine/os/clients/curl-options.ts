/** Tells curl's real options from typing mistakes. */

/** The first word of every long option of curl 7.88. */
const STEMS = new Set(
  `abstract alt anyauth append aws basic cacert capath cert ciphers compressed config connect continue cookie
  create crlf crlfile curves data delegation digest disable disallow dns doh dump egd engine etag expect100
  fail false form ftp get globoff happy haproxy head header help hostpubmd5 hostpubsha256 hsts http0.9 http1.0
  http1.1 http2 http3 ignore include insecure interface ipv4 ipv6 json junk keepalive key krb libcurl limit
  list local location login mail manual max metalink negotiate netrc next no noproxy ntlm oauth2 output
  parallel pass path pinnedpubkey post301 post302 post303 preproxy progress proto proxy proxy1.0 proxytunnel
  pubkey quote random range rate raw referer remote remove request resolve retry sasl service show silent
  socks4 socks4a socks5 speed ssl sslv2 sslv3 stderr styled suppress tcp telnet tftp time tls tls13
  tlsauthtype tlspassword tlsuser tlsv1 tlsv1.0 tlsv1.1 tlsv1.2 tlsv1.3 tr trace unix upload url use user
  verbose version write xattr`.split(/\s+/),
);

export const isCurlOption = (option: string): boolean =>
  option.startsWith('--') ? STEMS.has(option.slice(2).split(/[-=]/, 1).join('')) : /^-[^W5789]$/.test(option);
