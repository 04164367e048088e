import { describe, expect, test } from 'vitest';
import { applyConfChange, describeMembers, NO_MEMBERS } from './conf-change.ts';
import { playConfChange, playGroup, playQuorum } from './testing/transcripts.ts';
import { parseChanges } from './testing/environment.ts';

/** The transcripts of etcd-io/raft's own tests are played by `npm run vectors`; here are only the players themselves. */
describe('players of transcripts', () => {
  test('show a single wrong answer', () => {
    const wrongVote = 'vote cfg=(1,2,3) votes=(y,y,_)\n----\nVoteLost\n';
    expect(playQuorum(wrongVote).misses).toHaveLength(1);
    expect(playQuorum(wrongVote.replace('VoteLost', 'VoteWon'))).toEqual({ total: 1, misses: [] });
    expect(playConfChange('simple\nv1\n----\nvoters=(2)\n').misses[0]?.got).toContain('voters=(1)');
    expect(playGroup('log-level none\n----\nnot ok\n').misses).toHaveLength(1);
  });

  test('an empty change leaves a joint configuration', () => {
    const joint = applyConfChange(
      applyConfChange(NO_MEMBERS, { transition: 'auto', changes: parseChanges(['v1']) }, 1),
      { transition: 'explicit', changes: parseChanges(['v2']) },
      1,
    );
    expect(describeMembers(joint.members)).toBe('voters=(1 2)&&(1)');
    expect(describeMembers(applyConfChange(joint, { transition: 'auto', changes: [] }, 1).members)).toBe(
      'voters=(1 2)',
    );
  });
});
