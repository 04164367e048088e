/** The programs that finish at once, by name. */
import { lookupTable } from '../../../base/lookup.ts';
import type { Tool } from '../tool.ts';
import { sed } from './sed/sed.ts';
import { column, comm, cut, fold, paste } from './text/columns.ts';
import { base64, md5sum, sha1sum, sha256sum, sha512sum } from './text/encodings.ts';
import { grep } from './text/grep.ts';
import { cat, head, nl, pager, rev, tac, tail, tee, uniq, wc } from './text/lines.ts';
import { shuf, sort } from './text/sort.ts';
import { tr } from './text/tr.ts';

export const TOOLS: Readonly<Record<string, Tool>> = lookupTable({
  base64,
  cat,
  column,
  comm,
  cut,
  egrep: grep,
  fgrep: grep,
  fold,
  grep,
  head,
  less: pager,
  md5sum,
  more: pager,
  nl,
  paste,
  rev,
  sed,
  sha1sum,
  sha256sum,
  sha512sum,
  shuf,
  sort,
  tac,
  tail,
  tee,
  tr,
  uniq,
  wc,
});
