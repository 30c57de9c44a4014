import {login} from './api.js';
import {element} from './dom.js';
import {linkTo, parentOf} from './paths.js';
import {poll} from './polling.js';
import {searchField} from './search.js';
import {TreeModel} from './tree-model.js';
import {TreeView} from './tree-view.js';
import {ZnodeView} from './znode-view.js';

/** While the user moves through the tree by keyboard, only znodes that stay selected for so long are loaded. */
const REST_MS = 150;
const POLL_MS = 3000;

/** The tree stays open while the user visits other views, but no other user gets it. */
let model = new TreeModel();
login.addEventListener('change', () => {
  model = new TreeModel();
});

/** Shows the tree next to one znode. Returns how to go to another one and how to end. */
export function showZnodes(place, address) {
  const ending = new AbortController();
  const {signal} = ending;
  let resting;
  const tree = new TreeView(model, path => {
    clearTimeout(resting);
    resting = setTimeout(() => show(path), REST_MS);
  }, signal);
  const show = path => {
    location.hash = linkTo(path);
  };
  const details = new ZnodeView({
    // The tree may have been loaded before this znode was created.
    loaded: path => !model.rows.some(row => row.path === path) && reveal(path),
    created: show,
    deleted(path) {
      model.remove(path);
      show(parentOf(path));
      return model.refresh(tree.drawn, signal);
    },
  }, signal);
  const search = searchField(tree.list, () => tree.selected, signal);
  const layout = element('div.znodes', {},
    element('section.side', {}, search.input, tree.list, search.results), details.place);
  place.append(layout);

  async function go(path) {
    const shown = path.replace(/\/+$/, '') || '/';
    layout.classList.toggle('detail', path !== '');
    tree.mark(shown);
    details.show(shown);
    await reveal(shown);
  }

  async function reveal(path) {
    await model.reveal(path);
    if (tree.selected === path) {
      tree.mark(path);
    }
  }

  model.open(model.root);
  go(address);
  // The page of the znode shows why the server rejects the user.
  poll(() => model.refresh(tree.drawn, signal), POLL_MS, signal, () => model.close(model.root));
  return {
    go,
    end() {
      clearTimeout(resting);
      ending.abort();
    },
  };
}
