// Runs on lesson and exercise pages. Records the page as the last one visited,
// and marks a lesson as read once its end scrolls into view.
import { keepPlace, markRead, readMarks } from '../client/read-lessons.ts';
import { showStates, stepStates } from './step-states.ts';

const nav = document.querySelector<HTMLElement>('.step-nav');
const mark = document.querySelector<HTMLElement>('.read-mark');

function showMark(slug: string): void {
  const isRead = slug in readMarks();
  mark!.toggleAttribute('data-read', isRead);
  mark!.querySelector('span')!.textContent = isRead
    ? 'You have read this lesson.' : 'Not marked as read.';
  mark!.querySelector('button')!.textContent = isRead
    ? 'Mark as unread' : 'Mark as read';
}

function watchEnd(slug: string): void {
  const set = (isRead: boolean): void => {
    // Stop observing, so that further scrolling cannot override a reader who
    // marks the lesson as unread.
    observer.disconnect();
    markRead(slug, isRead);
    showMark(slug);
    void stepStates().then(showStates);
  };
  const observer = new IntersectionObserver((entries) => {
    if (entries.some((entry) => entry.isIntersecting)) set(true);
  });
  if (!(slug in readMarks())) observer.observe(mark!);
  mark!.querySelector('button')!.addEventListener('click', () => {
    set(!(slug in readMarks()));
  });
  mark!.querySelector('button')!.disabled = false;
  showMark(slug);
  mark!.dataset['ready'] = '';
}

const step = nav?.dataset['step'] ?? '';
keepPlace(step);
if (mark) {
  watchEnd(step.slice('lesson/'.length));
  void stepStates().then(showStates);
}
