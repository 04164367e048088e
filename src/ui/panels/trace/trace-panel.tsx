import { useSize } from '../../kit/resize.ts';
import { RequestList } from './request-list.tsx';
import css from './trace-view.module.css';
import { TraceView } from './trace-view.tsx';

const TALL_FROM_IN_PX = 480;
const measureIsTall = ({ height }: DOMRectReadOnly): boolean => height >= TALL_FROM_IN_PX;

/** The Trace tab: the tracks, and above them the list of requests where the panel is tall enough. */
export function TracePanel() {
  const { ref, size: isTall } = useSize<HTMLDivElement, boolean>(false, measureIsTall);
  return (
    <div ref={ref} className={css.panel}>
      {isTall && <RequestList />}
      <TraceView />
    </div>
  );
}
