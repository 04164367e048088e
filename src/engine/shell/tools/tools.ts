/** The programs that finish at once, by name. */
import { lookupTable } from '../../../base/lookup.ts';
import type { Tool } from '../tool.ts';
import { gzip } from './archives/gzip.ts';
import { tar } from './archives/tar.ts';
import { awk } from './awk/awk.ts';
import { cp, ln, mv } from './files/copy.ts';
import { mkdir, mktemp, rm, rmdir, touch } from './files/create.ts';
import { cmp, diff } from './files/diff.ts';
import { find } from './files/find.ts';
import { ls } from './files/ls.ts';
import { chgrp, chmod, chown } from './files/modes.ts';
import { dd, fallocate, truncate } from './files/sizes.ts';
import { basename, dirname, du, readlink, realpath, stat } from './files/stat.ts';
import { jq } from './jq/jq.ts';
import { sed } from './sed/sed.ts';
import { envsubst, printenv, xargs } from './system/environment.ts';
import { date, groups, hostname, id, uname, whoami } from './system/identity.ts';
import { expr, seq } from './system/numbers.ts';
import { column, comm, cut, fold, paste } from './text/columns.ts';
import { base64, md5sum, sha1sum, sha256sum, sha512sum } from './text/encodings.ts';
import { hexdump, od, xxd } from './text/dumps.ts';
import { grep } from './text/grep.ts';
import { cat, head, nl, pager, rev, tac, tail, tee, uniq, wc } from './text/lines.ts';
import { shuf, sort } from './text/sort.ts';
import { tr } from './text/tr.ts';

export const TOOLS: Readonly<Record<string, Tool>> = lookupTable({
  // Lazy modules may be used only inside functions.
  awk: (context) => awk(context),
  jq: (context) => jq(context),
  base64,
  basename,
  cat,
  chgrp,
  chmod,
  chown,
  cmp,
  column,
  comm,
  cp,
  cut,
  date,
  dd,
  diff,
  dirname,
  du,
  egrep: grep,
  envsubst,
  expr,
  fallocate,
  fgrep: grep,
  find,
  fold,
  grep,
  groups,
  gunzip: gzip,
  gzip,
  head,
  hexdump,
  hostname,
  id,
  less: pager,
  ln,
  ls,
  md5sum,
  mkdir,
  mktemp,
  more: pager,
  mv,
  nl,
  od,
  pager,
  paste,
  printenv,
  readlink,
  realpath,
  rev,
  rm,
  rmdir,
  sed,
  seq,
  sha1sum,
  sha256sum,
  sha512sum,
  shuf,
  sort,
  stat,
  tac,
  tail,
  tar,
  tee,
  touch,
  tr,
  truncate,
  uname,
  uniq,
  wc,
  whoami,
  xargs,
  xxd,
  zcat: gzip,
});
