import { expect, test } from 'vitest';
import { terminal } from '../../world/testing/terminal.ts';

const WRITER = 'n=1; while true; do echo order $n >> /tmp/app.log; n=$((n+1)); sleep 3; done';

function withBox(preset?: string) {
  const hands = terminal(preset);
  hands.type(`kubectl run box --image=busybox:1.36 -- sh -c '${WRITER}'`, 10);
  return hands;
}

const count = (text: string, pattern: RegExp) => text.split('\n').filter((line) => pattern.test(line)).length;

test('a command prints while it runs, and Ctrl C stops the rest of it', () => {
  const { type } = withBox();
  expect(type("kubectl exec box -- sh -c 'echo started; echo slow >&2; sleep 5; touch /tmp/done'")).toBe(
    'started\nslow',
  );
  type('sleep 6', 7);
  expect(type('kubectl exec box -- ls /tmp')).toBe('app.log');
});

test('streamed output arrives once, in order, and before the exit code', () => {
  const { type } = withBox();
  const script = 'for i in 1 2 3; do printf "step "; sleep 1; echo $i; done; exit 3';
  expect(type(`kubectl exec box -- sh -c '${script}'`, 5)).toBe(
    'step 1\nstep 2\nstep 3\ncommand terminated with exit code 3',
  );
  expect(type("kubectl exec box -- sh -c 'for i in $(seq 3000); do echo $i; done' | wc -l", 30)).toBe('3000');
});

test('tail -f shows what another process writes later, also through a pipe', () => {
  const { type } = withBox();
  expect(count(type('kubectl exec box -- tail -n 0 -f /tmp/app.log', 10), /^order \d+$/)).toBeGreaterThan(2);
  expect(type('kubectl exec box -- tail -f /tmp/app.log | head -n 1', 2)).toContain('order 1');
});

test.each([
  ['kubectl exec -it box -- sh', 1],
  ['kubectl run -it tools --image=busybox:1.36 -- sh', 12],
])('ping prints a line a second after %s, and the shell survives Ctrl C', (line, seconds) => {
  const { type } = withBox();
  type(line, seconds);
  type('cd /etc');
  expect(count(type('ping 127.0.0.1', 3.8), /^64 bytes from 127/)).toBe(3);
  expect(count(type('ping -c 9 127.0.0.1', 2.8), /^64 bytes from 127/)).toBe(2);
  expect(type('ping -c 3 127.0.0.1', 4)).toMatch(
    /seq=0.*seq=1.*seq=2.*3 packets transmitted, 3 packets rec/s,
  );
  expect(type('pwd')).toBe('/etc');
});

test('an endless command reports a gap once, and ends with its container', () => {
  const { type } = withBox();
  const loop = "kubectl exec box -- sh -c 'while true; do traceroute db; sleep 1; done'";
  const output = type(`(sleep 4; kubectl delete pod box --grace-period=1) & ${loop}`, 12);
  expect(count(output, /^\(Kube Orrery: traceroute/)).toBe(1);
  expect(output).toContain('command terminated with exit code 137');
});
