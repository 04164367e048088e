/** The built-in functions that are simplest in jq itself. Each is parsed when it is first used. */
import { Parser } from './parser.ts';
import type { Definition, Filter } from './syntax.ts';

const SOURCE = `
not: if . then false else true end
select(f): if f then . else empty end
map(f): [.[] | f]
map_values(f): .[] |= f
recurse: recurse(.[]?)
recurse(f; test): recurse(f | select(test))
repeat(f): recurse(f)
while(test; next): select(test) | recurse(next; test)
until(test; next): recurse(select(test | not) | next) | select(test)
walk(f): (if type == "object" then map_values(walk(f)) elif type == "array" then map(walk(f)) else . end) | f
error(message): message | error
halt_error: halt_error(5)
debug(message): (message | debug | empty), .
values: select(. != null)
nulls: select(. == null)
booleans: select(type == "boolean")
numbers: select(type == "number")
strings: select(type == "string")
arrays: select(type == "array")
objects: select(type == "object")
iterables: select(type | . == "array" or . == "object")
scalars: select(type | . != "array" and . != "object")
add: reduce .[] as $item (null; . + $item)
add(f): [f] | add
any: any(.)
all: all(.)
any(f): any(.[]; f)
all(f): all(.[]; f)
any(items; f): isempty(items | select(f)) | not
all(items; f): isempty(items | select(f | not))
isempty(f): first((f | false), true)
first: .[0]
last: .[-1]
nth($n): .[$n]
first(f): limit(1; f)
last(f): [f] | .[-1:][]
nth($n; f): if $n < 0 then error("Out of bounds negative array index") else [limit($n + 1; f)] | .[$n:][] end
range($end): range(0; $end; 1)
range($start; $end): range($start; $end; 1)
range($start; $end; $step): _range($start; $end; $step)
in(container): . as $key | container | has($key)
inside(whole): . as $part | whole | contains($part)
IN(items): any(items == .; .)
IN(source; items): any(source == items; .)
INDEX(key): INDEX(.[]; key)
INDEX(rows; key): reduce rows as $row ({}; .[$row | key | tostring] = $row)
index($part): indices($part) | .[0]
rindex($part): indices($part) | .[-1]
flatten: flatten(infinite)
sort: sort_by(.)
unique: unique_by(.)
min: min_by(.)
max: max_by(.)
sort_by(f): [group_by(f)[][]]
group_by(f): _group(map([f]))
unique_by(f): group_by(f) | map(.[0])
min_by(f): sort_by(f) | .[0]
max_by(f): sort_by(f) | .[-1]
transpose: . as $rows | [range(map(length) | max // 0) as $i | $rows | map(.[$i])]
combinations: if length == 0 then [] else .[0][] as $head | [$head] + (.[1:] | combinations) end
combinations($n): . as $set | [range($n) | $set] | combinations
to_entries: . as $object | keys_unsorted | map({key: ., value: $object[.]})
from_entries: map([(.key // .k // .name // .Name // .K // .Key | tostring), if has("value") then .value elif has("v") then .v else .Value end]) | _object
with_entries(f): to_entries | map(f) | from_entries
del(f): delpaths([path(f)])
pick(f): . as $whole | reduce path(f) as $path (null; setpath($path; $whole | getpath($path)))
paths: path(..) | select(. != [])
paths(f): path(.. | select(f)) | select(. != [])
leaf_paths: paths(scalars)
env: $ENV
abs: if . < 0 then -. else . end
todate: strftime("%Y-%m-%dT%H:%M:%SZ")
todateiso8601: todate
fromdate: fromdateiso8601
localtime: gmtime
strflocaltime(format): strftime(format)
match($pattern): if $pattern | type == "array" then match($pattern[0]; $pattern[1]) else match($pattern; null) end
match($pattern; $flags): _matches($pattern; $flags)[]
test($pattern): isempty(match($pattern)) | not
test($pattern; $flags): isempty(match($pattern; $flags)) | not
_named: [.captures[] | select(.name) | [.name, .string]] | _object
capture($pattern): match($pattern) | _named
capture($pattern; $flags): match($pattern; $flags) | _named
scan($pattern): scan($pattern; null)
scan($pattern; $flags): match($pattern; "g" + $flags) | if .captures == [] then .string else [.captures[].string] end
split($pattern; $flags): _between($pattern; "g" + $flags)
splits($pattern): split($pattern; null)[]
splits($pattern; $flags): split($pattern; $flags)[]
sub($pattern; text): sub($pattern; text; "")
sub($pattern; text; $flags): _between($pattern; $flags) as $kept | reduce match($pattern; $flags) as $match ([1, $kept[0]]; [.[0] + 1, .[1] + ($match | _named | text) + $kept[.[0]]]) | .[1]
gsub($pattern; text): sub($pattern; text; "g")
gsub($pattern; text; $flags): sub($pattern; text; "g" + $flags)`;

function nameOf(line: string): string {
  const head = line.slice(0, line.indexOf(':'));
  return `${head.replace(/\(.*/, '')}/${head.match(/[(;]/g)?.length ?? 0}`;
}

const SOURCES: ReadonlyMap<string, string> = new Map(
  SOURCE.trim()
    .split('\n')
    .map((line) => [nameOf(line), line]),
);
const parsed = new Map<string, Definition>();

export function preludeDefinition(name: string): Definition | undefined {
  const source = SOURCES.get(name);
  if (source === undefined || parsed.has(name)) return parsed.get(name);
  // Parsing is free, so that a run costs the same whether or not an earlier one has filled the cache.
  const parser = new Parser({ spendBytes: () => undefined }, `def ${source};`, () => true);
  const { definition } = parser.program() as Filter & { readonly is: 'define' };
  parsed.set(name, definition);
  return definition;
}
