import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { compareMessages, type Exception } from './compare.ts';
import { messagesOfModule } from './ours.ts';
import { messagesOfPackage, readUpstream } from './upstream.ts';

const GO = `package shop

// "only in a comment"
const limitText = "must not cost more " +
	"than a basket"

func check() {
	quote := '"'
	fail(fmt.Sprintf("shelf %q holds at most %d jars", name, max))
	fail("the " + pick(a, "ripe fruit").Name() + " is sold out")
	fail("price " + limitText)
	fail(\`could not weigh it: %w\`)
	fail("the scale is broken")
	fail("%s: %v", "%s %s %s", "Sold", "jars", "leak")
	fail(RegexError("a code has digits", "[0-9]+", "7"))
}`;

const compare = (source: string, exceptions: readonly Exception[] = []) =>
  compareMessages(messagesOfModule('a.ts', source), messagesOfPackage(new Map([['a.go', GO]])), exceptions);

/** `#{` stands for a placeholder. */
const verdictsOf = (source: string): readonly string[] =>
  compare(source.replaceAll('#{', '${')).findings.map(({ verdict }) => verdict);

test.each([
  ['f(`shelf "#{name}" holds at most 12 jars`)', 'verbatim'],
  ['f(`shelf #{quote(name)} holds at most ` + max + " jars")', 'verbatim'],
  ['f("the jam is sold out")', 'verbatim'],
  ['f("ripe fruit")', 'verbatim'],
  ['f("price must not cost more than a basket")', 'verbatim'],
  ['const WHY = "broken"; f(`could not weigh it: the scale is #{WHY}`)', 'verbatim'],
  [`f("a code has digits (e.g. '7', regex used for validation is '[0-9]+')")`, 'verbatim'],
  ['f("Sold: the scale is broken")', 'composed'],
  ['f("holds at most")', 'fragment'],
  ['f("only in a comment")', 'unexplained'],
  ['f("the scale is broken.")', 'unexplained'],
  ['f("could not weigh it: it is too heavy")', 'unexplained'],
  ['f("shelf a holds at least 12 jars")', 'unexplained'],
  ['f("Sold jars leak")', 'unexplained'],
  [`f("a code has digits (e.g. '7', regex used for validation is '[0-8]+')")`, 'unexplained'],
])('%s is %s', (source, verdict) => {
  expect(verdictsOf(source)).toEqual([verdict]);
});

test('names, paths and comments are no messages', () => {
  expect(verdictsOf('/* not a message */ f("spec.replicas", `#{a}: #{b}`)')).toEqual([]);
});

test('an exception explains a missing message, and is stale otherwise', () => {
  const { findings, stale } = compare('f("no jam today", "the scale is broken")', [
    { reason: 'dependency', why: '', paths: ['b.ts'] },
    { reason: 'simulator', why: '', texts: [/^no jam/, 'the scale is broken'] },
  ]);
  expect(findings.map(({ verdict }) => verdict)).toEqual(['simulator', 'verbatim']);
  expect(stale).toEqual(['b.ts', 'the scale is broken']);
});

test("reads only what kube-apiserver imports, without tests and OpenShift's patches", () => {
  const root = mkdtempSync(join(tmpdir(), 'messages-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const files = {
    'cmd/kube-apiserver/main.go': 'import (\n\t"fmt"\n\t"k8s.io/kubernetes/pkg/shop"\n)',
    'pkg/shop/shop.go': 'import scale "k8s.io/scale"\nf("in the shop", "only in OpenShift")',
    'pkg/shop/shop_test.go': 'f("in a test")',
    'pkg/shop/patch_shop.go': 'f("in a patch")',
    'pkg/kubelet/kubelet.go': 'f("in the kubelet")',
    'staging/src/k8s.io/scale/scale.go': 'f("in a library")',
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  const texts = readUpstream(root).map(({ text }) => text);
  expect(texts.filter((text) => text.includes(' '))).toEqual(['in the shop', 'in a library']);
});
