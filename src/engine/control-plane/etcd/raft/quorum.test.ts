import { expect, test } from 'vitest';
import { jointIndex, jointVote, majorityIndex, majorityVote } from './quorum.ts';

test.each([
  [1, 1],
  [2, 2],
  [3, 2],
  [4, 3],
  [5, 3],
  [6, 4],
  [7, 4],
])('%i voters need %i to elect and to commit', (size, quorum) => {
  const voters = Array.from({ length: size }, (_, i) => i + 1);
  for (let agreeing = 0; agreeing <= size; agreeing += 1) {
    expect([
      majorityVote(voters, (id) => id <= agreeing),
      majorityVote(voters, (id) => (id <= agreeing ? true : undefined)),
      majorityIndex(voters, (id) => (id <= agreeing ? 9 : 8)),
    ]).toEqual(agreeing >= quorum ? ['VoteWon', 'VoteWon', 9] : ['VoteLost', 'VotePending', 8]);
  }
});

test('a joint configuration needs a majority of each half', () => {
  const incoming = [1, 2, 3];
  const outgoing = [3, 4, 5];
  expect(jointVote(incoming, outgoing, (id) => id <= 4)).toBe('VoteWon');
  expect(jointVote(incoming, outgoing, (id) => id <= 3)).toBe('VoteLost');
  expect(jointIndex(incoming, outgoing, (id) => id)).toBe(2);
});
