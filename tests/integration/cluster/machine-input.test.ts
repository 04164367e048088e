import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../src/base/hashing/random-stream.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const PROGRAMS =
  'crictl ctr etcdctl etcdutl systemctl journalctl iptables-save iptables nft ipvsadm ls cat cd cp mv rm tee ps uname ssh sudo sed grep'.split(
    ' ',
  );
const WORDS = [
  ...'ps pods images inspect inspectp inspecti logs exec stop rm rmp stopp stats info version pull get put del txn watch lease grant revoke timetolive member list endpoint status health hashkv'.split(
    ' ',
  ),
  ...'compaction defrag snapshot save alarm move-leader ls c t i ns start restart kubelet containerd table ruleset -w json fields simple table xml -a -q -n -f -p --prefix --rev --limit --cluster --endpoints'.split(
    ' ',
  ),
  ...`a /registry/pods / '' -1 99999999999999999999 0x1 '(' '[' abc --tail x --last --name -t nat -o yaml --state /etc /etc/hosts /tmp/x .. -- - -i s/a/b/ '{"a":' | head`.split(
    ' ',
  ),
];

test('whatever is typed on a machine, the world goes on and the line ends', () => {
  const random = new WordStream(Int32Array.from(streamSeed(11, 'typed')), 0);
  const { type, act, timeline } = terminal();
  const from = <T>(all: readonly T[]): T => all[random.between(0, all.length - 1)] as T;
  for (let i = 0; i < 250; i += 1) {
    const words = Array.from({ length: random.between(0, 5) }, () => from(WORDS));
    const line = `ssh ${from(['cp-1', 'node-1'])} ${[from(PROGRAMS), ...words].join(' ')}`;
    expect(() => type(line, 0.2), line).not.toThrow();
    act({ kind: 'interrupt', session: 't1' });
  }
  type('ssh node-1 systemctl start kubelet containerd', 2);
  expect(type('ssh node-1 hostname')).toBe('node-1');
  expect(timeline.simulator.partsOn('node-1').filter((part) => part.startsWith('ssh/'))).toEqual([]);
});
