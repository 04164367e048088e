import type { Draft } from './types.ts';

/** After so long a silence a stream between members is closed, and the next one is a new connection (rafthttp ConnReadTimeout). */
const SILENCE_MAX_IN_US = 5_000_000;

/** Heard a member. A leader after a long silence is connected anew; another one than before is, if nobody else was heard either (rafthttp ActiveSince). */
export function noteContact(draft: Draft, from: number, nowUs: number): void {
  const { contact, raft } = draft;
  const isLeader = from === raft.lead;
  const lastUs = from === contact.leader ? contact.leaderHeardUs : contact.heardUs;
  draft.contact = {
    heardUs: nowUs,
    leader: isLeader ? from : contact.leader,
    leaderHeardUs: isLeader ? nowUs : contact.leaderHeardUs,
    connectedUs: isLeader && nowUs - lastUs >= SILENCE_MAX_IN_US ? nowUs : contact.connectedUs,
  };
}
