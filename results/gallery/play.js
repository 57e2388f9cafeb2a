{
  const { create, followAddress, mount, offerFaults, readPlayback } = SimlabPlayer;
  const section = document.getElementById("play");
  const runs = [...section.querySelectorAll("data")].map(readPlayback);
  const player = mount(section.appendChild(create("div", "")), runs, { expectsHarm: true });
  offerFaults(player);
  followAddress(player);
}
