/** Holds back pasted or dragged text that looks like a snapshot, before the terminal or an editor can save it. */
import { looksLikeSnapshot } from '../../snapshot/detect.ts';
import { askHowToUse, kindOfSuspect, snapshotQuestion } from './snapshot-question.ts';
import { isSnapshotOpen, openSnapshot } from './snapshot-request.ts';

const repeated = new WeakSet<Event>();

/** Sends the event again. A scripted event has no default action, so a plain field is filled here. */
function deliver(held: ClipboardEvent | DragEvent, field: HTMLElement, text: string): void {
  const data = {
    types: ['text/plain'],
    files: [],
    getData: (type: string) => (/^text(?:\/plain)?$/i.test(type) ? text : ''),
  };
  const position = 'clientX' in held ? { clientX: held.clientX, clientY: held.clientY } : {};
  const event = new MouseEvent(held.type, { bubbles: true, cancelable: true, ...position });
  repeated.add(Object.assign(event, { clipboardData: data, dataTransfer: data }));
  field.focus();
  // xterm takes a paste without preventing the default.
  if (!field.dispatchEvent(event) || field.closest('.xterm') !== null) return;
  if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return;
  if (field.selectionStart === null || field.readOnly) return;
  field.setRangeText(text, field.selectionStart, field.selectionEnd ?? field.selectionStart, 'end');
  field.dispatchEvent(new Event('input', { bubbles: true }));
}

async function route(event: ClipboardEvent | DragEvent, text: string): Promise<void> {
  const open = () => openSnapshot([new File([text], '')]);
  if (isSnapshotOpen()) return open();
  const { target } = event;
  const field =
    target instanceof Element ? target.closest<HTMLElement>('.cm-content, input, textarea') : null;
  const kind = await kindOfSuspect(text);
  // Outside a field, nothing would have saved the text.
  if (field === null) return kind === 'snapshot' ? open() : undefined;
  const answer = await askHowToUse(kind);
  if (answer === 'snapshot') open();
  else if (answer === 'manifest') deliver(event, field, text);
}

/** For the capture phase of `paste` and `drop`. */
export function holdSnapshotText(event: ClipboardEvent | DragEvent): void {
  if (repeated.has(event)) return;
  const text = ('clipboardData' in event ? event.clipboardData : event.dataTransfer)?.getData('text/plain');
  const isAskedFor = event.type === 'paste' && document.querySelector('[data-takes-snapshot]') !== null;
  if (!text || !(isAskedFor || looksLikeSnapshot(text))) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  if (snapshotQuestion.getState().question === null) void route(event, text);
}
